using System.Diagnostics;
using System.Globalization;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Hosting.SBR;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Bench.Yardsticks;

/// <summary>
/// A node as Akka.NET gives it to whoever changes no setting, with callers who ask sharded actors again until they are
/// answered.
/// </summary>
internal static class PlainNode
{
    public const string Command = "--plain";

    /// <summary>Begins its lines; others are the actor system's.</summary>
    public const string Says = "plain: ";

    private const int Callers = 16;
    private const int AnswersAfterwards = 20;
    private static readonly TimeSpan s_askAgainAfter = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_between = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Serves until its standard input ends. Each line there asks for the longest wait from that moment until everybody
    /// was answered for a while, in milliseconds.
    /// </summary>
    /// <param name="port">Its own.</param>
    /// <param name="seed">That of the first node.</param>
    public static async Task ServeAsync(int port, int seed)
    {
        var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.Services.AddAkka("plain", akka =>
            akka.WithRemoting("127.0.0.1", port)
                .WithClustering(
                    new ClusterOptions
                    {
                        SeedNodes = [string.Create(CultureInfo.InvariantCulture, $"akka.tcp://plain@127.0.0.1:{seed}")],
                        SplitBrainResolver = SplitBrainResolverOption.Default,
                    }
                )
                .WithShardRegion<Echo>(
                    "echo",
                    _ => Props.Create(() => new Echo()),
                    HashCodeMessageExtractor.Create(100, message => message as string),
                    new ShardOptions { StateStoreMode = StateStoreMode.DData }
                )
                .ConfigureLoggers(loggers => loggers.ClearLoggers())
        );
        using var host = builder.Build();
        await host.StartAsync().ConfigureAwait(false);
        var region = await host.Services.GetRequiredService<IRequiredActor<Echo>>().GetAsync().ConfigureAwait(false);
        var callers = Enumerable
            .Range(0, Callers)
            .Select(i => new Caller(region, string.Create(CultureInfo.InvariantCulture, $"echo-{port}-{i}")))
            .ToArray();
        foreach (var caller in callers)
            _ = Task.Run(caller.TalkAsync);
        while (Array.Exists(callers, c => c.Answers < AnswersAfterwards))
            await Task.Delay(s_between).ConfigureAwait(false);
        Console.WriteLine($"{Says}ready");
        while (await Console.In.ReadLineAsync().ConfigureAwait(false) is not null)
        {
            foreach (var caller in callers)
                caller.Mark();
            while (Array.Exists(callers, c => c.Answers < AnswersAfterwards))
                await Task.Delay(5).ConfigureAwait(false);
            Console.WriteLine(
                string.Create(CultureInfo.InvariantCulture, $"{Says}{callers.Max(c => c.Longest.TotalMilliseconds)}")
            );
        }
    }

    private sealed class Echo : ReceiveActor
    {
        public Echo() => ReceiveAny(message => Sender.Tell(message));
    }

    private sealed class Caller(IActorRef region, string name)
    {
        private readonly Lock _lock = new();
        private long _marked = Stopwatch.GetTimestamp();

        public int Answers { get; private set; }

        public TimeSpan Longest { get; private set; }

        public void Mark()
        {
            lock (_lock)
                (_marked, Answers, Longest) = (Stopwatch.GetTimestamp(), 0, TimeSpan.Zero);
        }

        public async Task TalkAsync()
        {
            while (true)
            {
                var asked = Stopwatch.GetTimestamp();
                while (!await AskAsync().ConfigureAwait(false)) { }
                lock (_lock)
                {
                    Answers++;
                    if (Stopwatch.GetElapsedTime(Math.Max(asked, _marked)) is var wait && wait > Longest)
                        Longest = wait;
                }
                await Task.Delay(s_between).ConfigureAwait(false);
            }
        }

        private async Task<bool> AskAsync()
        {
            try
            {
                await region.Ask<string>(name, s_askAgainAfter).ConfigureAwait(false);
                return true;
            }
            catch (AskTimeoutException)
            {
                return false;
            }
        }
    }
}
