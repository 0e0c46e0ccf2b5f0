using System.Text.Json.Serialization;

namespace ActorCluster.Sample.SignIn;

/// <summary>Body of what is sent to <c>/account</c>.</summary>
/// <param name="Name">The user's.</param>
/// <param name="Password">In clear: hence HTTPS.</param>
/// <param name="Code">The one-time code that makes an admin.</param>
/// <param name="Admin">Whether the new account is that of an admin; for admins.</param>
internal sealed record AccountOrder(
    string? Name = null,
    string? Password = null,
    string? Code = null,
    bool Admin = false
)
{
    public string? NewPassword { get; init; }

    public string? DisplayName { get; init; }

    /// <summary>The id of a session to end; null for all others.</summary>
    public string? Session { get; init; }
}

/// <summary>Who asks.</summary>
/// <param name="User">The name; null for somebody who is not signed in.</param>
/// <param name="Roles"><c>user</c> and <c>admin</c>.</param>
/// <param name="Ways">How he could sign in here: <c>password</c>, <c>register</c>, <c>code</c> while the one-time code is good, <c>oidc</c>, <c>proxy</c>.</param>
/// <param name="Provider">What people call the OpenID provider.</param>
/// <param name="Return">Where to go on; a path of this server.</param>
internal sealed record Visitor(
    string? User,
    IReadOnlyList<string> Roles,
    IReadOnlyList<string> Ways,
    string? Provider,
    string Return
);

/// <summary>An account as its user and the admins see it. The display name is empty if none is set.</summary>
internal sealed record AccountView(string Name, string DisplayName, bool Admin, bool Locked, bool HasPassword);

/// <summary>A page of accounts. <c>Next</c> continues it, and is null on the last.</summary>
internal sealed record AccountPage(IReadOnlyList<AccountView> Users, string? Next);

/// <summary>A sign-in that lasts. Its time is in milliseconds since 1970; agent and address are empty where they were not recorded.</summary>
internal sealed record SessionView(string Id, long Began, string Agent, string Address, bool Current);

internal sealed record OwnAccount(AccountView Account, IReadOnlyList<SessionView> Sessions);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow
)]
[JsonSerializable(typeof(AccountOrder))]
[JsonSerializable(typeof(Visitor))]
[JsonSerializable(typeof(Refusal))]
[JsonSerializable(typeof(AccountPage))]
[JsonSerializable(typeof(AccountView))]
[JsonSerializable(typeof(OwnAccount))]
internal sealed partial class AccountJson : JsonSerializerContext;
