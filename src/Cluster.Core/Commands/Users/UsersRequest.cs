using ActorCluster.Conferences;
using ActorCluster.Rooms;
using ActorCluster.Users;

namespace ActorCluster.Commands;

/// <summary>The profiles of some users, or of those whom the application's directory finds for a text.</summary>
/// <param name="Ids">Resolved by the transport, so none that the directory hides from the caller. Empty for a search.</param>
/// <param name="Text">Null unless it is a search.</param>
/// <param name="Limit">Of a search.</param>
internal sealed record UsersRequest(IReadOnlyList<string> Ids, string? Text, long Limit)
    : Request<IReadOnlyList<UserProfile>>(Room: null)
{
    private const int IdsMax = 500;
    private const int UrlCharactersMax = 1_000;

    /// <inheritdoc cref="PresenceQuery.Unknown" />
    public int Unknown { get; init; }

    private bool HasIds => Ids.Count + Unknown is >= 1 and <= IdsMax && Ids.All(ChatNames.IsUser);

    public override Rejection? Validate(Caller caller) =>
        Text is null ? (HasIds ? null : Rejection.Invalid("users", $"users needs 1 to {IdsMax} ids, or a text."))
        : Ids.Count + Unknown > 0 ? Rejection.Invalid("text", "users takes either users or a text.")
        : Text.Trim().Length is 0 or > 100 ? Rejection.Invalid("text", "users needs a text of 1 to 100 characters.")
        : Rejection.UnlessLine(Text, "text") ?? Rejections.UnlessLimit(Limit, 50, "users");

    public override async Task<Result<IReadOnlyList<UserProfile>>> HandleAsync(RequestContext context)
    {
        if (context.Caller.Guest is { } link)
            return await ForGuestAsync(context, link).ConfigureAwait(false);
        if (Text is not null)
        {
            var found = context.Users is null
                ? []
                : await context.Users.SearchAsync(context.Caller, Text.Trim(), (int)Limit).ConfigureAwait(false);
            return Shown(found.Take((int)Limit));
        }

        return await DescribeAsync(context, Ids).ConfigureAwait(false);
    }

    /// <summary>A guest learns the names of those who are in the conference with them, and of nobody else.</summary>
    private async Task<Result<IReadOnlyList<UserProfile>>> ForGuestAsync(RequestContext context, GuestLink link)
    {
        var conference = ConferenceKey.Of(link.Conference);
        if ((await context.AllowedAsync(RoomEffects.Read, [conference]).ConfigureAwait(false)).Count == 0)
            return Shown([]);
        var standing = await context
            .Host.MembershipAsync(conference, context.Caller.User, withState: true)
            .ConfigureAwait(false);
        if (standing is { JoinedSeq: > 0, Conference.Plan.IsWebinar: true }) // A guest's own view only counts the audience.
            standing = await context.Host.MembershipAsync(conference, "", withState: true).ConfigureAwait(false);
        var here = standing
            .Conference?.People.Where(person => person.Standing == PersonStanding.Here)
            .Select(person => person.Name)
            ?? [];
        return Ids.Intersect(here).ToList() is { Count: > 0 } ids
            ? await DescribeAsync(context, ids).ConfigureAwait(false)
            : Shown([]);
    }

    private static async Task<Result<IReadOnlyList<UserProfile>>> DescribeAsync(
        RequestContext context,
        IReadOnlyList<string> ids
    )
    {
        var described = context.Users is null
            ? []
            : await context.Users.DescribeAsync(context.Caller, ids).ConfigureAwait(false);
        var profiles = described.IntersectBy(ids, profile => profile.Id).ToList();
        if (ids.Except(profiles.Select(profile => profile.Id)).ToList() is not { Count: > 0 } others)
            return Shown(profiles);
        if (await context.Host.Store.DisplayNamesAsync(others).ConfigureAwait(false) is not { } stored)
            return Rejections.DatabaseUnavailable();
        return Shown(profiles.Concat(stored.Select(known => new UserProfile(known.User, known.Name))));
    }

    private static Result<IReadOnlyList<UserProfile>> Shown(IEnumerable<UserProfile> profiles) =>
        Result.Of<IReadOnlyList<UserProfile>>([
            .. profiles.Select(profile =>
                profile with
                {
                    DisplayName = DisplayNames.Clean(profile.DisplayName ?? ""),
                    AvatarUrl = profile.AvatarUrl is { Length: <= UrlCharactersMax } url ? url : "",
                }
            ),
        ]);
}
