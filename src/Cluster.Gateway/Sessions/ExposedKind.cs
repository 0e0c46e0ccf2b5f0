using System.Runtime.CompilerServices;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Entities;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway;

/// <summary>
/// One entity kind that is exposed to clients. It asks the kind's policy, converts its JSON and gives access to its
/// entities. Thread-safe.
/// </summary>
internal sealed partial class ExposedKind(
    EntityKind kind,
    EntityKindsFeature feature,
    ApplicationCalls policies,
    ILogger log
)
{
    private static readonly Rejection s_policyUnavailable = new(
        nameof(CallFailure.Unavailable),
        "Your permissions could not be checked; try again."
    )
    {
        RetryAfterMs = Failures.AnyRetryDelay,
    };

    private readonly IClientKind _types = kind.ForClients();
    private readonly LogPace _warnings = new();

    /// <summary>
    /// Caches the items that were upgraded to the current event version. All subscribers of an entity share its items,
    /// so each is converted once.
    /// </summary>
    private readonly ConditionalWeakTable<JsonItem, JsonItem> _upgraded = [];

    public string Name => kind.Name;

    public Type PolicyType => _types.PolicyType;

    public EntityCalls Calls => feature.Host.Calls;

    public JsonFanouts Fanouts => feature.Fanouts;

    public string KeyOf(string id) => kind.KeyOf(id);

    /// <summary>
    /// Validates and deserializes a client's command. Returns it both as JSON for the entity and as an object for the
    /// policy.
    /// </summary>
    public Result<(NamedJson Written, object Command)> ParseCommand(NamedJson sent)
    {
        if (sent.Json.Length > EntityLimits.CommandOrEventBytesMax)
            return new Rejection(
                "DataTooLarge",
                $"data has {sent.Json.Length} bytes; the limit is {EntityLimits.CommandOrEventBytesMax}."
            );
        try
        {
            return _types.ReadCommand(sent) is { } read
                ? Result.Of(read)
                : new Rejection(
                    "UnknownCommand",
                    $"The kind '{Name}' has no command {InputMistakes.Quoted(sent.Name)}."
                );
        }
        catch (JsonException cause)
        {
            return new Rejection("BadData", $"data does not fit the command '{sent.Name}'. {cause.Message}");
        }
    }

    /// <inheritdoc cref="IClientKind.UpgradeEvent" />
    public JsonItem Upgraded(JsonItem item) =>
        _upgraded.GetOrAdd(
            item,
            static (stored, types) => stored with { Content = types.UpgradeEvent(stored.Content) },
            _types
        );

    /// <summary>
    /// Asks the kind's policy. Returns null if it allows the request, and a rejection if it denies the request or
    /// fails.
    /// </summary>
    public Task<Rejection?> AuthorizeSendAsync(Caller caller, string id, object command) =>
        AskPolicyAsync((scope, cancel) => _types.MaySendAsync(scope, caller.Principal!, id, command, cancel).AsTask());

    /// <inheritdoc cref="AuthorizeSendAsync" />
    public Task<Rejection?> AuthorizeWatchAsync(Caller caller, string id) =>
        AskPolicyAsync((scope, cancel) => _types.MayWatchAsync(scope, caller.Principal!, id, cancel).AsTask());

    /// <summary>
    /// Logs an entity's failure, and returns a generic rejection. The reason may quote an exception from the
    /// application's code, so it is not sent to the client.
    /// </summary>
    public Rejection ReportFailure(string id, string reason)
    {
        var level = _warnings.IsDue() ? LogLevel.Warning : LogLevel.Debug;
        var line = OneLine.Sanitize(reason);
        EntityFailed(log, level, Name, id, line);
        return new Rejection(nameof(CallFailure.Faulted), "The entity has failed. The server's log has the cause.");
    }

    [LoggerMessage(
        3020,
        LogLevel.Error,
        "The policy of the kind {Kind} failed, so the request was rejected. Further failures are logged every 10 s."
    )]
    private static partial void PolicyFailed(ILogger log, Exception cause, string kind);

    [LoggerMessage(EventId = 3021, Message = "A client's request to entity {Kind}/{Id} failed: {Reason}")]
    private static partial void EntityFailed(ILogger log, LogLevel level, string kind, string id, string reason);

    private async Task<Rejection?> AskPolicyAsync(Func<IServiceProvider, CancellationToken, Task<bool>> allows)
    {
        try
        {
            return await policies.RunAsync(allows).ConfigureAwait(false) ? null : ExposedKinds.NotAllowed;
        }
        catch (Exception cause)
        {
            if (policies.IsTimeToReport())
                PolicyFailed(log, cause, Name);
            return s_policyUnavailable;
        }
    }
}
