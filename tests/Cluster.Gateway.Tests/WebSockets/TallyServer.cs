using System.Collections.Concurrent;
using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// A real node with three kinds of entity: "tally" has a policy, "shut" the default one, and "hidden" none.
/// </summary>
public sealed class TallyServer : IAsyncLifetime
{
    internal const int CommandsPerMinute = 120;

    private readonly TempFolder _folder = new();

    internal RealNode Node { get; private set; } = null!;

    internal TallyPolicy Policy { get; } = new();

    internal IEntities<Tally, TallyCommand, TallyEvent> Tallies =>
        Node.Get<IEntities<Tally, TallyCommand, TallyEvent>>();

    public async ValueTask InitializeAsync() =>
        Node = await RealNode.StartAsync(
            _folder,
            after: services =>
                services
                    .Configure<ClusterGatewayOptions>(options => options.AllowsGuests = true)
                    .AddSingleton<IEntityPolicy<Tally, TallyCommand, TallyEvent>>(Policy)
                    .AddScoped<IEntityPolicy<int, TallyCommand, TallyEvent>, DefaultPolicy>(),
            kinds: akka =>
                akka.WithEntities("tally", new TallyRules())
                    .WithEntities("shut", new IdleRules<int>(0))
                    .WithEntities("hidden", new IdleRules<string>("")),
            configure: options => options.Limits.UserMessages = CommandsPerMinute
        );

    public async ValueTask DisposeAsync()
    {
        await Node.DisposeAsync();
        _folder.Dispose();
    }

    private sealed class DefaultPolicy : IEntityPolicy<int, TallyCommand, TallyEvent>;

    private sealed class IdleRules<TState>(TState initial) : IEntityRules<TState, TallyCommand, TallyEvent>
        where TState : notnull
    {
        public TState Initial => initial;

        public Decision<TallyEvent> Decide(TState state, TallyCommand command, CommandContext context) =>
            Decision.NoChange;

        public TState Apply(TState state, TallyEvent happened) => state;
    }
}

internal sealed record Tally(int Sum);

[JsonDerivedType(typeof(Add), "add"), JsonDerivedType(typeof(Label), "label")]
[JsonDerivedType(typeof(Clear), "clear"), JsonDerivedType(typeof(Fail), "fail")]
internal abstract record TallyCommand
{
    internal sealed record Add(int Amount) : TallyCommand
    {
        public int Amount { get; } = Amount != 13 ? Amount : throw new ArgumentException("a secret of the constructor");
    }

    internal sealed record Label(string Text, string? Note, TallyEvent? About = null) : TallyCommand
    {
        public Guid Id { get; init; } = Guid.NewGuid();
    }

    internal sealed record Clear : TallyCommand;

    internal sealed record Fail : TallyCommand;
}

[JsonDerivedType(typeof(Added), "added"), JsonDerivedType(typeof(Labelled), "labelled")]
internal abstract record TallyEvent
{
    internal sealed record Added(int Amount, string? By = "nobody") : TallyEvent;

    internal sealed record Labelled(string Text) : TallyEvent;
}

internal sealed class TallyRules : IEntityRules<Tally, TallyCommand, TallyEvent>
{
    public Tally Initial => new(0);

    public Decision<TallyEvent> Decide(Tally state, TallyCommand command, CommandContext context) =>
        command switch
        {
            TallyCommand.Add { Amount: <= 0 } => Decision.Reject("TooLow"),
            TallyCommand.Add add => new TallyEvent.Added(add.Amount, context.User),
            TallyCommand.Label label => new TallyEvent.Labelled(label.Text),
            TallyCommand.Clear => new TallyEvent.Added(-state.Sum),
            _ => throw new InvalidOperationException("a secret of the rules"),
        };

    public Tally Apply(Tally state, TallyEvent happened) =>
        happened is TallyEvent.Added added ? new(state.Sum + added.Amount) : state;

    public TallyEvent? Upgrade(string name, JsonElement data) =>
        name == "raised" ? new TallyEvent.Added(data.GetProperty("step").GetInt32()) : null;
}

/// <summary>Allows all but <c>clear</c>, unless a test has a rule for the user.</summary>
internal sealed class TallyPolicy : IEntityPolicy<Tally, TallyCommand, TallyEvent>
{
    public ConcurrentDictionary<string, Func<ClaimsPrincipal, Task<bool>>> Rules { get; } = [];

    public async ValueTask<bool> MaySendAsync(
        ClaimsPrincipal user,
        string id,
        TallyCommand command,
        CancellationToken cancel
    ) => command is not TallyCommand.Clear && await MayWatchAsync(user, id, cancel);

    public async ValueTask<bool> MayWatchAsync(ClaimsPrincipal user, string id, CancellationToken cancel) =>
        !Rules.TryGetValue(user.Identity!.Name!, out var rule) || await rule(user);
}
