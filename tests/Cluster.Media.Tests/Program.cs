using ActorCluster.Media.Tests;
using ActorCluster.Tests.Shared;

[assembly: Trait(Needs.Name, Needs.Program)]

// The tests, and beside them what they start, which can be started by hand too. "pages", "browsers", "simulcast",
// "zones", "gap" and "churn" print figures. "call docs/images" photographs the conference for the docs; "chat" and
// "centre" do so with their pages.
return args switch
{
    [
        "meeting"
        or "pages"
        or "call"
        or "browsers"
        or "push"
        or "simulcast"
        or "chat"
        or "bench"
        or "everyday"
        or "inbox"
        or "heavy"
        or "sign-in"
        or "centre"
        or "zones"
        or "churn"
        or "gap",
        ..,
    ] when !OwnNetwork.IsHere => await OwnNetwork.PrintAsync(args),
    ["meeting"] => await Meeting.RunAsync(),
    ["pages"] => await Pages.RunAsync(),
    ["call", .. var folder] => await CallPages.RunAsync(folder.FirstOrDefault()),
    ["browsers"] => await TwoBrowsers.RunAsync(),
    ["push"] => await PushPages.RunAsync(),
    ["simulcast"] => await Simulcast.RunAsync(),
    ["chat", .. var folder] => await ChatPages.RunAsync(folder.FirstOrDefault()),
    ["bench"] => await BenchPages.RunAloneAsync(),
    ["everyday"] => await EverydayPages.RunAsync(),
    ["inbox"] => await InboxPages.RunAsync(),
    ["heavy"] => await HeavyUserPages.RunAsync(),
    ["centre", .. var folder] => await CentrePages.RunAsync(folder.FirstOrDefault()),
    ["sign-in"] => await SignInPages.RunAsync(),
    ["zones", .. var option] when option is [] or ["--short" or "--no-relays"] => await Zones.RunAsync(
        option.FirstOrDefault("")
    ),
    ["gap", .. var page] => await Gaps.RunAsync(page.FirstOrDefault()),
    ["churn"] => await Churn.RunAsync(),
    ["node", var data] => await LonelyNode.RunAsync(data),
    _ => await TestRunner.RunAsync(args),
};
