using ActorCluster.Rooms;
using ActorCluster.Users;

namespace ActorCluster.Commands;

/// <summary>The profiles of some users, or of those whom the application's directory finds for a text.</summary>
/// <param name="Ids">Resolved by the transport, so none that the directory hides from the caller. Empty for a search.</param>
/// <param name="Text">Null unless it is a search.</param>
/// <param name="Limit">Of a search.</param>
internal sealed record UsersRequest(IReadOnlyList<string> Ids, string? Text, long Limit) : Request<IReadOnlyList<UserProfile>>(Room: null)
{
    private const int IdsMax = 500;
    private const int UrlCharactersMax = 1_000;

    /// <inheritdoc cref="PresenceQuery.Unknown" />
    public int Unknown { get; init; }

    private bool HasIds => Ids.Count + Unknown is >= 1 and <= IdsMax && Ids.All(ChatNames.IsUser);

    public override Rejection? Validate(Caller caller) =>
        Text is null ? (HasIds ? null : Rejection.Invalid("users", $"users needs 1 to {IdsMax} ids, or a text."))
        : Text.Trim().Length is 0 or > 100 ? Rejection.Invalid("text", "users needs a text of 1 to 100 characters.")
        : Rejection.UnlessLine(Text, "text") ?? Rejections.UnlessLimit(Limit, 50, "users");

    public override async Task<Result<IReadOnlyList<UserProfile>>> HandleAsync(RequestContext context)
    {
        if (Text is not null)
        {
            var found = context.Users is null ? [] : await context.Users.SearchAsync(context.Caller, Text.Trim(), (int)Limit).ConfigureAwait(false);
            return Shown(found.Take((int)Limit));
        }

        var described = context.Users is null ? [] : await context.Users.DescribeAsync(context.Caller, Ids).ConfigureAwait(false);
        var profiles = described.IntersectBy(Ids, profile => profile.Id).ToList();
        if (Ids.Except(profiles.Select(profile => profile.Id)).ToList() is not { Count: > 0 } others) return Shown(profiles);
        if (await context.Host.DisplayNamesAsync(others).ConfigureAwait(false) is not { } stored) return Rejections.DatabaseUnavailable();
        return Shown(profiles.Concat(stored.Select(known => new UserProfile(known.User, known.Name))));
    }

    private static Result<IReadOnlyList<UserProfile>> Shown(IEnumerable<UserProfile> profiles) => Result.Of<IReadOnlyList<UserProfile>>(
    [
        .. profiles.Select(profile => profile with
        {
            DisplayName = DisplayNames.Clean(profile.DisplayName ?? ""),
            AvatarUrl = profile.AvatarUrl is { Length: <= UrlCharactersMax } url ? url : "",
        }),
    ]);
}
