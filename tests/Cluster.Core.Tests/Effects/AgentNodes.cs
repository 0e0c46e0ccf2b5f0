using ActorCluster.Admin;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Effects;

/// <summary>The base of tests that run <see cref="Agents"/> on real nodes, on either database.</summary>
public abstract class AgentNodes : IAsyncLifetime
{
    protected AgentNodes(ITestOutputHelper output, PostgresServer? server)
    {
        Database = server is null ? null : $"{server.ConnectionString};Search Path={PostgresServer.NewSchema()}";
        Net = new TestNet(output)
        {
            With = akka => With((HasAgents ? akka.WithEntities("agent", Rules) : akka).WithJob<Shout>("shout")),
            Services = (_, services) => Services(services),
            Times = times => times with { RoomAwaitedMax = RoomAwaitedMax },
            Settings = (_, options) =>
            {
                options.Node.Clock = Clock;
                options.Jobs.Attempts = 1;
            },
        };
    }

    protected string? Database { get; set; }

    protected IEntityRules<Agent, Say, Say> Rules { get; set; } = new Agents();

    protected TimeSpan RoomAwaitedMax { get; set; } = TimeSpan.FromMilliseconds(100);

    protected bool HasAgents { get; set; } = true;

    protected Action<AkkaConfigurationBuilder> With { get; set; } = _ => { };

    protected Action<IServiceCollection> Services { get; set; } = _ => { };

    protected TimeProvider Clock { get; set; } = TimeProvider.System;

    /// <summary>The node that was started last.</summary>
    protected TestNode Node { get; private set; } = null!;

    protected IEntities<Agent, Say, Say> Entities => Node.Get<IEntities<Agent, Say, Say>>();

    private protected TestNet Net { get; }

    private protected TestStore Store { get; private set; } = null!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await Net.DisposeAsync();

    protected async Task<TestNode> StartAsync(string name = "ann", params TestNode[] others)
    {
        await (Node = Net.Start(name, Database)).ServesWithAsync(others);
        if (others.Length == 0)
            Store = new TestStore(Node.Node.Store);
        return Node;
    }

    /// <summary>Sends until there is a reply, as programs do.</summary>
    protected Task<EntityReply> SendAsync(string id, Say command)
    {
        var once = Guid.NewGuid();
        return AnswerAsync(() => Entities.SendAsync(id, command, once: once));
    }

    protected async Task<IEnumerable<string>> HeardAsync(string id) =>
        (await AnswerAsync(() => Entities.GetAsync(id))).State.Heard;

    protected Task HearsAsync(string id, string text) =>
        TestCluster.UntilAsync<IEnumerable<string>>(
            $"{id} hears {text}",
            () => HeardAsync(id),
            heard => heard.Contains(text)
        );

    protected long Count(string rows) => (long)Store.Execute($"SELECT count(*) FROM {rows}")!;

    protected Task DeliveredAsync() =>
        TestCluster.UntilAsync("no effect waits", () => Count("ac_effect"), left => left == 0);

    /// <summary>Returns the id of the stuck effect with this cause, as an operator sees it.</summary>
    protected async Task<string> StuckAsync(string cause) =>
        (
            await TestCluster.UntilAsync<string?>(
                $"an effect is stuck with: {cause}",
                async () =>
                    (string?)
                        (await Node.Get<IOperator>().ViewAsync("effects", AdminArguments.Empty))["stuckEffects"]!
                            .AsArray()
                            .FirstOrDefault(row => $"{row!["cause"]}".Contains(cause, StringComparison.Ordinal))
                            ?["effect"],
                id => id is not null
            )
        )!;

    protected static async Task<T> AnswerAsync<T>(Func<Task<T>> call)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await call();
            }
            catch (EntityException again) when (again.IsTransient && attempt < 5)
            {
                // The entity is moving.
            }
        }
    }
}
