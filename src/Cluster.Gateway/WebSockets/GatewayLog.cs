using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway;

/// <summary>Log lines of the gateway, ids 3000 to 3099.</summary>
internal static partial class GatewayLog
{
    private const string StoreNeedsRequest =
        "The user store did not find the account by its id outside the request, as AddClusterAccounts requires.";

    [LoggerMessage(3001, LogLevel.Debug, "Connection of {User} broke: {Reason}")]
    public static partial void ConnectionBroke(this ILogger log, string user, string reason);

    [LoggerMessage(3002, LogLevel.Error, "Session of {User} failed")]
    public static partial void SessionFailed(this ILogger log, Exception cause, string user);

    [LoggerMessage(3003, LogLevel.Warning, "The connection of {User} was closed because the client reads too slowly")]
    public static partial void TooSlow(this ILogger log, string user);

    [LoggerMessage(3004, LogLevel.Error, "{Reason}")]
    public static partial void RoomsUnreadable(this ILogger log, string reason);

    [LoggerMessage(
        3005,
        LogLevel.Warning,
        "Clients are not given the addresses of the other nodes, so they cannot fail over. "
            + "Set Cluster:Node:Clients on every node to the URL at which clients reach that node."
    )]
    public static partial void NoFailOver(this ILogger log);

    [LoggerMessage(3006, LogLevel.Warning, "Authentication failed with {Failure} when {User} renewed an access token")]
    public static partial void RenewalFailed(this ILogger log, string user, string failure);

    [LoggerMessage(
        3007,
        LogLevel.Warning,
        "A WebSocket handshake arrived without its upgrade. Let your proxy use HTTP/1.1, and pass on the headers "
            + "Upgrade and Connection. This is logged once."
    )]
    public static partial void UpgradeDropped(this ILogger log);

    [LoggerMessage(EventId = 3008, Message = "A request got 503, because it needs the database: {Reason}")]
    public static partial void RequestLacksDatabase(this ILogger log, LogLevel level, string reason);

    [LoggerMessage(3010, LogLevel.Warning, "The sign-in of {User} will be rejected. " + StoreNeedsRequest)]
    public static partial void AccountNotFound(this ILogger log, string user);

    [LoggerMessage(
        3011,
        LogLevel.Warning,
        "The chat data of the deleted account {User} is not erased. " + StoreNeedsRequest
    )]
    public static partial void DeletionUnconfirmed(this ILogger log, string user);

    [LoggerMessage(
        3012,
        LogLevel.Warning,
        "The sign-in of {User} will be rejected, because it has no security stamp. Create its principal with "
            + "SignInManager.CreateUserPrincipalAsync."
    )]
    public static partial void NoSecurityStamp(this ILogger log, string user);

    [LoggerMessage(
        3013,
        LogLevel.Warning,
        "The connection of {User} will outlast a sign-out, lock or deletion, because its principal of the type "
            + "'{Type}' is not Identity's. This is logged once."
    )]
    public static partial void SignInUnchecked(this ILogger log, string user, string? type);

    [LoggerMessage(
        3014,
        LogLevel.Warning,
        "The {Count} connections that held most were dropped, because the node buffers all that "
            + "Cluster:Limits:BufferedMegabytes allows. Their clients do not read, or do not finish their frames."
    )]
    public static partial void BuffersFull(this ILogger log, int count);
}
