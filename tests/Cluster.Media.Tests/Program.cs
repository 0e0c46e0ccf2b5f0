using ActorCluster.Media.Tests;
using Xunit.Runner.InProc.SystemConsole;

// The tests, and beside them what they start, which can be started by hand too: "pages docs/images" prints its figures, and photographs the conference for the guide; "chat" and "centre" do so with their pages.
return args switch
{
    ["meeting" or "pages" or "chat" or "sign-in" or "centre", ..] when !OwnNetwork.IsHere => await OwnNetwork.PrintAsync(args),
    ["meeting"] => await Meeting.RunAsync(),
    ["pages", .. var folder] => await Pages.RunAsync(folder.FirstOrDefault()),
    ["chat", .. var folder] => await ChatPages.RunAsync(folder.FirstOrDefault()),
    ["centre", .. var folder] => await CentrePages.RunAsync(folder.FirstOrDefault()),
    ["sign-in"] => await SignInPages.RunAsync(),
    ["node", var data] => await LonelyNode.RunAsync(data),
    _ => await ConsoleRunner.Run(args),
};
