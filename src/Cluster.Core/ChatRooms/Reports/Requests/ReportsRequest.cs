using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;

namespace ActorCluster.Reports;

/// <summary>What the requests about reports share.</summary>
internal abstract record ReportsRequest<T>(string? Room) : Request<T>(Room)
{
    private const int ReasonCharactersMax = 1_000;

    /// <summary>A report shows a message, so its moderator must be allowed to read too.</summary>
    protected const RoomEffects Moderating = RoomEffects.Read | RoomEffects.Moderate;

    public sealed override async Task<Result<T>> HandleAsync(RequestContext context) =>
        context.Host.Inbox.Reports && context.Host.Extensions.OfType<ReportsFeature>().FirstOrDefault() is { } reports
            ? await CallFailedException.OfStoreAsync(() => HandleAsync(context, reports)).ConfigureAwait(false)
            : NotAllowed("This server takes no reports (Cluster:Inbox:Reports).");

    protected static Rejection NotAllowed(string message) => new(nameof(RoomRefusal.NotAllowed), message);

    protected static Rejection? ValidateReason(string reason, int least)
    {
        if (Rejection.ValidateText(reason, "reason") is { } invalid)
            return invalid;
        if (reason.Contains('\0', StringComparison.Ordinal))
            return Rejection.Invalid("reason", "The reason contains U+0000; remove it.");
        return reason.Trim().Length < least || reason.Trim().Length > ReasonCharactersMax
            ? Rejection.OutOfRange("reason", $"The reason needs {least} to {ReasonCharactersMax} characters.")
            : null;
    }

    /// <summary>Returns those of some rooms that the caller moderates, by their role or as an admin.</summary>
    protected static async Task<ModeratedRooms> ModeratedAsync(
        RequestContext context,
        ReportStore store,
        IReadOnlyCollection<string> rooms
    )
    {
        var caller = context.Caller;
        IEnumerable<string> administered =
            context.Authorizer is { } policy
                ? await policy.AllowedRoomsAsync(caller, Moderating, rooms, asAdmin: true).ConfigureAwait(false)
            : caller.Principal is null || Authorizer.HasAdminRole(caller.Principal) ? rooms
            : [];
        ModeratedRooms moderated = [];
        foreach (var room in administered)
            moderated[room] = true;
        if (moderated.Count == rooms.Count)
            return moderated;
        var roles = await store.ModeratorRolesAsync(caller.User, rooms.Except(moderated.Keys)).ConfigureAwait(false);
        foreach (var room in await context.AllowedRoomsAsync(Moderating, roles.Keys).ConfigureAwait(false))
            moderated[room] = false;
        return moderated;
    }

    /// <summary>
    /// Makes the pages of the rooms' moderators ask for their queue again. The reported user must notice nothing.
    /// </summary>
    protected static async Task NotifyModeratorsAsync(
        RequestContext context,
        ReportStore store,
        IEnumerable<string> rooms,
        string reported
    )
    {
        foreach (var moderator in (await store.ModeratorsAsync(rooms).ConfigureAwait(false)).Except([reported]))
            context.Host.NotifyRoomsChanged(moderator);
    }

    protected abstract Task<Result<T>> HandleAsync(RequestContext context, ReportsFeature reports);
}
