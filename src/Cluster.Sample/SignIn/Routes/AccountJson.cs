using System.Text.Json.Serialization;

namespace ActorCluster.Sample.SignIn;

/// <summary>The JSON body of a POST request under <c>/account</c>. Each route uses some of the fields.</summary>
/// <param name="Name">The user's name.</param>
/// <param name="Password">The password in plain text, which is why these routes require HTTPS.</param>
/// <param name="Code">The one-time code that grants the admin role.</param>
/// <param name="Admin">Whether the new account gets the admin role. Only admins can use this field.</param>
internal sealed record AccountRequest(
    string? Name = null,
    string? Password = null,
    string? Code = null,
    bool Admin = false
)
{
    public string? NewPassword { get; init; }

    public string? DisplayName { get; init; }

    /// <summary>The id of the session to end; null ends all sessions except the current one.</summary>
    public string? Session { get; init; }
}

/// <summary>The response that describes the caller and the available sign-in methods.</summary>
/// <param name="User">The user's name, or null if the caller is not signed in.</param>
/// <param name="Roles">The caller's roles, out of <c>user</c> and <c>admin</c>.</param>
/// <param name="Ways">
/// The available sign-in methods: <c>password</c>, <c>register</c>, <c>oidc</c>, <c>proxy</c>, and <c>code</c> while
/// the one-time code is valid.
/// </param>
/// <param name="Provider">The display name of the OpenID provider, or null if there is none.</param>
/// <param name="Return">The path on this server to open after sign-in.</param>
internal sealed record CallerInfo(
    string? User,
    IReadOnlyList<string> Roles,
    IReadOnlyList<string> Ways,
    string? Provider,
    string Return
);

/// <summary>An account as its user and the admins see it. The display name is empty if none is set.</summary>
internal sealed record AccountView(string Name, string DisplayName, bool Admin, bool Locked, bool HasPassword);

/// <summary>A page of accounts. <c>Next</c> is the cursor for the next page, and null on the last page.</summary>
internal sealed record AccountPage(IReadOnlyList<AccountView> Users, string? Next);

/// <summary>
/// An active session. <c>Began</c> is in Unix milliseconds. The user agent and the address are empty if they were not
/// recorded.
/// </summary>
internal sealed record SessionView(string Id, long Began, string Agent, string Address, bool Current);

/// <summary>The caller's own account and active sessions.</summary>
internal sealed record OwnAccount(AccountView Account, IReadOnlyList<SessionView> Sessions);

/// <summary>The source-generated JSON metadata for the account routes.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow
)]
[JsonSerializable(typeof(AccountRequest))]
[JsonSerializable(typeof(CallerInfo))]
[JsonSerializable(typeof(Rejection))]
[JsonSerializable(typeof(AccountPage))]
[JsonSerializable(typeof(AccountView))]
[JsonSerializable(typeof(OwnAccount))]
internal sealed partial class AccountJson : JsonSerializerContext;
