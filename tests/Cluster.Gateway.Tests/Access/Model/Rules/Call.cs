using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// A command or query, with the names and fields of the client protocol, whichever transport carries it.
/// </summary>
internal sealed record Call(string User, string Name, RoomModel? Room = null)
{
    /// <summary>A <see cref="Device"/> of which a race decides whether the conference knows it.</summary>
    public const int UnsureDevice = -1;

    public JsonObject Fields { get; init; } = [];

    /// <summary>The application calls for the user, so no policy applies.</summary>
    public bool IsTrusted { get; init; }

    public bool IsAdmin { get; init; }

    /// <summary>It comes over a connection, and not as a single request.</summary>
    public bool IsAttended { get; init; }

    /// <summary>The WebSocket that can take a conference over with it; 0 for none.</summary>
    public int Device { get; init; }

    /// <summary>For a guest: how often links had been revoked when theirs was made.</summary>
    public int? GuestLink { get; init; }

    /// <summary>
    /// It invites a user who is not shown their present invitation, because they have blocked its sender.
    /// </summary>
    public bool ReplacesInvitation { get; init; }

    public string Act => Text("act");

    public string Whom => Text("whom") is { Length: > 0 } whom ? whom : User;

    public string Text(string field) => (string?)Fields[field] ?? "";

    public long? Number(string field) => (long?)Fields[field];

    public bool Flag(string field) => (bool?)Fields[field] ?? false;

    public List<string> List(string field) => [.. Fields[field]?.AsArray().Select(value => (string)value!) ?? []];

    public override string ToString() =>
        $"{User}{(IsAdmin ? " (admin)" : "")} {Name} {Room?.Label} {Fields.ToJsonString()}";
}
