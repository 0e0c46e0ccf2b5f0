using System.Collections.Frozen;
using System.Runtime.CompilerServices;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Rooms;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway;

/// <summary>The kinds of entity that the application has opened to clients, by registering their policies. Thread-safe.</summary>
internal sealed class OpenKinds(IServiceProvider services, ILogger log)
{
    /// <summary>Also for a kind that does not exist or has no policy, so that a client cannot tell.</summary>
    public static readonly Rejection NotAllowed = new(
        nameof(RoomRefusal.NotAllowed),
        "You may not do that with this entity."
    );

    private readonly Lazy<FrozenDictionary<string, OpenKind>> _kinds = new(() => Load(services, log));

    public OpenKind? Find(string name) => _kinds.Value.GetValueOrDefault(name);

    private static FrozenDictionary<string, OpenKind> Load(IServiceProvider services, ILogger log)
    {
        if (services.GetService<EntityKindsFeature>() is not { } all)
            return FrozenDictionary<string, OpenKind>.Empty;
        var policies = new ApplicationCalls(
            services,
            services.GetRequiredService<OptionsFeature>().Options.Limits.PolicyTimeout
        );
        return all
            .Kinds.Select(kind => new OpenKind(kind, all, policies, log))
            .Where(open => ApplicationCalls.IsRegistered(services, open.PolicyType))
            .ToFrozenDictionary(open => open.Name, StringComparer.OrdinalIgnoreCase);
    }
}

/// <summary>One kind of entity for all clients of this node: its policy, its JSON and the way to its entities. Thread-safe.</summary>
internal sealed partial class OpenKind(EntityKind kind, EntityKindsFeature all, ApplicationCalls policies, ILogger log)
{
    private static readonly Rejection s_unchecked = new(
        nameof(HostFailure.Unavailable),
        "Your permissions could not be checked; ask again."
    )
    {
        RetryAfterMs = Failures.AnyPause,
    };

    private readonly IClientKind _types = kind.ForClients();

    /// <summary>The watchers of an entity share its items, so each is converted once.</summary>
    private readonly ConditionalWeakTable<JsonItem, JsonItem> _upgraded = [];

    public string Name => kind.Name;

    public Type PolicyType => _types.PolicyType;

    public EntityCalls Calls => all.Host.Calls;

    public JsonRelays Relays => all.Relays;

    public string KeyOf(string id) => kind.KeyOf(id);

    public Result<(NamedJson Written, object Command)> Read(NamedJson sent)
    {
        if (sent.Json.Length > EntityLimits.MessageBytes)
            return new Rejection(
                "DataTooLarge",
                $"data has {sent.Json.Length} bytes; the limit is {EntityLimits.MessageBytes}."
            );
        try
        {
            return _types.ReadCommand(sent) is { } read
                ? Result.Of(read)
                : new Rejection("UnknownCommand", $"The kind '{Name}' has no command {Mistakes.Quoted(sent.Name)}.");
        }
        catch (JsonException cause)
        {
            return new Rejection("BadData", $"data does not fit the command '{sent.Name}'. {cause.Message}");
        }
    }

    /// <inheritdoc cref="IClientKind.Upgraded" />
    public JsonItem Upgraded(JsonItem item) =>
        _upgraded.GetOrAdd(
            item,
            static (stored, types) => stored with { Content = types.Upgraded(stored.Content) },
            _types
        );

    /// <summary>Null if the policy allows it. A policy that fails does not.</summary>
    public Task<Rejection?> WhyNotSendAsync(Caller caller, string id, object command) =>
        AskAsync((scope, cancel) => _types.MaySendAsync(scope, caller.Principal!, id, command, cancel).AsTask());

    /// <inheritdoc cref="WhyNotSendAsync" />
    public Task<Rejection?> WhyNotWatchAsync(Caller caller, string id) =>
        AskAsync((scope, cancel) => _types.MayWatchAsync(scope, caller.Principal!, id, cancel).AsTask());

    /// <summary>The reason may quote an exception of the application's rules, so only the log gets it.</summary>
    public Rejection Faulted(string id, string reason)
    {
        EntityFailed(log, Name, id, reason);
        return new Rejection(nameof(HostFailure.Faulted), "The entity has failed. The server's log has the cause.");
    }

    [LoggerMessage(
        3020,
        LogLevel.Error,
        "The policy of the kind {Kind} failed, so the request was rejected. Further failures are logged every 10 s."
    )]
    private static partial void PolicyFailed(ILogger log, Exception cause, string kind);

    [LoggerMessage(3021, LogLevel.Debug, "Entity {Kind}/{Id} has failed for a client: {Reason}")]
    private static partial void EntityFailed(ILogger log, string kind, string id, string reason);

    private async Task<Rejection?> AskAsync(Func<IServiceProvider, CancellationToken, Task<bool>> allows)
    {
        try
        {
            return await policies.RunAsync(allows).ConfigureAwait(false) ? null : OpenKinds.NotAllowed;
        }
        catch (Exception cause)
        {
            if (policies.IsTimeToReport())
                PolicyFailed(log, cause, Name);
            return s_unchecked;
        }
    }
}
