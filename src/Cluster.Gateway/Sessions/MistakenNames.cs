using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>
/// Rejects a command that would act on a user's display name or address as if it were an id, and so reach nobody. It
/// serves applications without a user directory. Thread-safe.
/// </summary>
/// <remarks>
/// The name is not resolved, because anybody can choose it. Other unknown ids pass, because their users may not have
/// connected yet.
/// </remarks>
internal sealed class MistakenNames(
    IChatHost host,
    CommandDispatcher dispatcher,
    ClusterGatewayOptions options,
    TimeProvider time
)
{
    private readonly RecentValues _passed = new(time);

    /// <summary>Returns the name that <see cref="CheckAsync"/> must look up for a command, or null.</summary>
    public string? UncheckedNameIn(ClientFrame.Command command) =>
        TargetOf(command) is { } name && ChatNames.IsUser(name) && !_passed.Has(name) ? name : null;

    /// <exception cref="CallFailedException">The database is unavailable, or the policy has failed.</exception>
    public async Task<Rejection?> CheckAsync(Caller caller, string name)
    {
        if (Credentials.IsRejectedAddress(name, options) && !host.Bots.Has(name))
            return Unknown(name, "an email address");
        var bearers = await host.Store.BearersOfNameAsync(name).ConfigureAwait(false)
            ?? throw new CallFailedException(CallFailure.StoreUnavailable, Rejections.DatabaseUnavailable().Message);
        if (bearers.Count == 0 || host.Bots.Has(name) || name == caller.User)
        {
            _passed.Set(name);
            return null;
        }

        // The rejection must not reveal the names of users whom the caller cannot see.
        var (strangers, failure) = await dispatcher
            .DispatchAsync(caller, new StrangersRequest(bearers))
            .ConfigureAwait(false);
        if (failure is not null)
            throw new CallFailedException(CallFailure.StoreUnavailable, failure.Message);
        return bearers.All(strangers.Contains) ? null : Unknown(name, "a display name");
    }

    private static Rejection Unknown(string name, string kind) =>
        UserLookup.Unknown(name) with
        {
            Message = $"There is no user with the id '{name}'. That is {kind}; give the user's id.",
        };

    /// <summary>Returns the user whom a command would add to a room, or keep out. The room knows all others.</summary>
    private static string? TargetOf(ClientFrame.Command command) =>
        command switch
        {
            { Name: CommandNames.Do, Conference: { Act: ConferenceAct.Invite or ConferenceAct.Host } act } => act.Whom,
            { Name: CommandNames.Do, Conference: null, Fields.Act: RoomAct.Invite or RoomAct.Ban } => command
                .Fields
                .Whom,
            { Name: CommandNames.Say or CommandNames.Attach or CommandNames.Create }
            or { Name: CommandNames.Join, Fields.IfMember: false }
            or { Name: CommandNames.Block, Fields.IsOff: false }
                when command.Room is { } room && RoomKey.KindOf(room) == RoomKind.Direct => RoomKey.NameOf(room),
            _ => null,
        };
}
