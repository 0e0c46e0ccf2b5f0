using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Users;

namespace ActorCluster.Commands;

/// <summary>Returns user profiles, either by id or by a search in the application's user directory.</summary>
/// <param name="Ids">
/// The users' ids; empty for a search. The transport has resolved them, so the list has no user whom the directory
/// hides from the caller.
/// </param>
/// <param name="Text">The text to search for; null for a request by id.</param>
/// <param name="Limit">The maximum number of search results.</param>
internal sealed record UsersRequest(IReadOnlyList<string> Ids, string? Text, long Limit)
    : Request<IReadOnlyList<UserProfile>>(Room: null)
{
    public const int IdsMax = 500;

    private const int UrlCharactersMax = 1_000;

    /// <inheritdoc cref="PresenceQuery.UnknownCount" />
    public int UnknownCount { get; init; }

    private bool HasValidIds => Ids.Count + UnknownCount is >= 1 and <= IdsMax && Ids.All(ChatNames.IsUser);

    public override Rejection? Validate(Caller caller)
    {
        if (Text is null)
            return HasValidIds ? null : Rejection.Invalid("users", $"A lookup needs 1 to {IdsMax} ids, or a text.");
        if (Ids.Count + UnknownCount > 0)
            return Rejection.Invalid("text", "The command users takes either 'users' or 'text', but not both.");
        if (Text.Trim().Length is 0 or > 100)
            return Rejection.Invalid("text", "A search for users needs a text of 1 to 100 characters.");
        return Rejection.ValidateLine(Text, "text") ?? Rejections.ValidatePageSize(Limit, 50, "users");
    }

    public override async Task<Result<IReadOnlyList<UserProfile>>> HandleAsync(RequestContext context)
    {
        try
        {
            return await FindAsync(context).ConfigureAwait(false);
        }
        catch (CallFailedException failure) when (failure.Kind == CallFailure.StoreUnavailable)
        {
            return Rejections.DatabaseUnavailable();
        }
    }

    private async Task<Result<IReadOnlyList<UserProfile>>> FindAsync(RequestContext context)
    {
        if (context.Caller.Guest is { } link)
            return await DescribeForGuestAsync(context, link).ConfigureAwait(false);
        if (Text is not null)
        {
            var found = context.Users is null
                ? []
                : await context.Users.SearchAsync(context.Caller, Text.Trim(), (int)Limit).ConfigureAwait(false);
            return Result.Of(await ShowAsync(context, found.Take((int)Limit)).ConfigureAwait(false));
        }

        return await DescribeAsync(context, Ids).ConfigureAwait(false);
    }

    /// <summary>Returns profiles to a guest, who may see only the participants of the guest's own conference.</summary>
    private async Task<Result<IReadOnlyList<UserProfile>>> DescribeForGuestAsync(RequestContext context, GuestLink link)
    {
        var conference = ConferenceKey.Of(link.Conference);
        if ((await context.AllowedRoomsAsync(RoomEffects.Read, [conference]).ConfigureAwait(false)).Count == 0)
            return Result.Of<IReadOnlyList<UserProfile>>([]);
        var membership = await context
            .Host.MembershipAsync(conference, context.Caller.User, withState: true)
            .ConfigureAwait(false);

        // A webinar shows its participants only the number of users in the audience, not their names. So read the full
        // state, as the application itself (the empty user name).
        if (membership is { JoinedSeq: > 0, Conference.Plan.IsWebinar: true })
            membership = await context.Host.MembershipAsync(conference, "", withState: true).ConfigureAwait(false);
        var participants = membership
            .Conference?.Participants.Where(person => person.Status == ParticipantStatus.Here)
            .Select(person => person.Name)
            ?? [];
        return Ids.Intersect(participants).ToList() is { Count: > 0 } ids
            ? await DescribeAsync(context, ids).ConfigureAwait(false)
            : Result.Of<IReadOnlyList<UserProfile>>([]);
    }

    private static async Task<Result<IReadOnlyList<UserProfile>>> DescribeAsync(
        RequestContext context,
        IReadOnlyList<string> ids
    )
    {
        var host = context.Host;
        var profiles = context.Users is null
            ? []
            : await context
                .Users.ShowAsync(context.Caller, ids, found => ShowAsync(context, found))
                .ConfigureAwait(false);
        if (ids.Except(profiles.Select(profile => profile.Id)).ToList() is not { Count: > 0 } others)
            return Result.Of(profiles);
        if (await host.Store.DisplayNamesAsync(others).ConfigureAwait(false) is not { } stored)
            return Rejections.DatabaseUnavailable();
        var (strangers, failure) = await new StrangersRequest([.. stored.Select(known => known.User)])
        {
            IsForNames = true,
        }
            .HandleAsync(context)
            .ConfigureAwait(false);
        if (failure is not null)
            return failure;
        var fallbacks = stored
            .Where(known => host.Bots.Has(known.User) || !strangers.Contains(known.User))
            .Select(known => new UserProfile(known.User, known.Name))
            .UnionBy(others.Where(host.Bots.Has).Select(bot => new UserProfile(bot, bot)), profile => profile.Id);
        return Result.Of<IReadOnlyList<UserProfile>>([.. profiles, .. fallbacks.Select(one => Sanitize(host, one))]);
    }

    /// <summary>Stores the directory's names first, because the client may use them in a mention at once.</summary>
    /// <exception cref="CallFailedException">The database is unavailable.</exception>
    private static async Task<IReadOnlyList<UserProfile>> ShowAsync(
        RequestContext context,
        IEnumerable<UserProfile> described
    )
    {
        var host = context.Host;
        List<UserProfile> shown = [.. described.Select(profile => Sanitize(host, profile))];
        var names = shown
            .Where(profile => profile.DisplayName != profile.Id && ChatNames.IsUser(profile.Id))
            .DistinctBy(profile => profile.Id)
            .ToDictionary(profile => profile.Id, profile => profile.DisplayName);
        // A name that is left out must be stored by the next request, because its user may have joined a room by then.
        return
            names.Count == 0
            || await host.Store.SetDirectoryNamesAsync(names, context.Users!.Forget).ConfigureAwait(false)
            ? shown
            : throw new CallFailedException(CallFailure.StoreUnavailable, Rejections.DatabaseUnavailable().Message);
    }

    private static UserProfile Sanitize(IChatHost host, UserProfile profile) =>
        profile with
        {
            DisplayName = DisplayNames.Clean(profile.DisplayName ?? ""),
            AvatarUrl = profile.AvatarUrl is { Length: <= UrlCharactersMax } url ? url : "",
            IsBot = host.Bots.Has(profile.Id),
        };
}
