using ActorCluster.MultiNode.Tests.Nemesis;
using ActorCluster.MultiNode.Tests.Nemesis.Auctions;
using ActorCluster.MultiNode.Tests.Nemesis.Orders;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.MultiNode.Tests.Reference;
using ActorCluster.Tests.Shared;

// The tests, and beside them what they start: the nemesis, as anybody runs it, and servers of their own.
// It references the tool, the sample and every library that the reference describes, so it also writes those pages.
return args switch
{
    ["reference"] => ReferencePages.Write(),
    ["nemesis", .. var rest] => await NemesisCommand.RunAsync(rest),
    _ when args.Contains($"{BlockingServer.Flag}=true") => await BlockingServer.RunAsync(args),
    _ when args.Contains($"{HubServer.Flag}=true") => await HubServer.RunAsync(args),
    _ when args.Contains(OrderServer.Flag) => await OrderServer.RunAsync(args),
    _ when args.Contains(AuctionServer.Flag) => await AuctionServer.RunAsync(args),
    _ when args.Any(arg => arg.StartsWith($"--{StockServer.Downing}=", StringComparison.Ordinal)) =>
        await StockServer.RunAsync(args),
    ["--urls", ..] => await LossyServer.RunAsync(args),
    _ => await TestRunner.RunAsync(args),
};
