using ActorCluster.Gateway;

[assembly: CommandSet(typeof(ConnectionCommands))]

namespace ActorCluster.Gateway;

/// <summary>The commands for the connection itself.</summary>
internal static class ConnectionCommands
{
    /// <summary>
    /// Unordered. Replaces the connection's sign-in with a new access token. The server then asks the application's
    /// policy again, and ends the streams of the rooms that the new sign-in may not read. It fails with <c>NoUser</c>
    /// if the token is not accepted, with <c>OtherUser</c> if it is another user's, and with <c>Unavailable</c> if it
    /// could not be checked. After such a failure, the connection stays open until the old sign-in expires. It need not
    /// be resent after a reconnect.
    /// </summary>
    /// <value><c>accessToken</c>.</value>
    /// <returns><c>expiresInMs</c>, unless there is no expiry.</returns>
    public static readonly CommandBinding Renew = new(CommandNames.Renew, AddressRequirement.None);

    /// <summary>Unordered. The gateway replies at once.</summary>
    public static readonly CommandBinding Ping = new(CommandNames.Ping, AddressRequirement.None)
    {
        ForGuests = GuestAccess.Always,
    };
}
