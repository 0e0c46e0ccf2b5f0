using System.Text.Json.Serialization;

namespace ActorCluster.Client;

/// <summary>The current state of a conference.</summary>
public sealed record ConferenceState
{
    /// <summary>The sequence number of the last event included.</summary>
    [JsonIgnore]
    public long Seq { get; init; }

    /// <summary>The time at which the conference opens, in Unix milliseconds; null if it opens immediately.</summary>
    public long? Starts { get; init; }

    /// <summary>The maximum number of simultaneous participants.</summary>
    public int PeopleMax { get; init; }

    /// <summary>Whether users who join for the first time wait until a host admits them.</summary>
    public bool Lobby { get; init; }

    /// <summary>Whether only hosts, and the participants whom they bring on stage, can send audio and video.</summary>
    public bool Webinar { get; init; }

    /// <summary>In a webinar: the number of all participants, including the audience. Otherwise 0.</summary>
    public int Members { get; init; }

    /// <summary>The media that participants may send: <c>audio</c>, <c>camera</c> and <c>screen</c>.</summary>
    public IReadOnlyList<string> Media { get; init; } = [];

    /// <summary>The node that carries this user's audio and video; null if there is none.</summary>
    public string? Node { get; init; }

    /// <summary>Whether new users are kept out.</summary>
    public bool Locked { get; init; }

    /// <summary>Whether the conference has ended permanently.</summary>
    public bool Ended { get; init; }

    /// <summary>
    /// Whether a host has pinned the conference to the node that currently carries its audio and video, so that they
    /// are not moved to another node.
    /// </summary>
    public bool Pinned { get; init; }

    /// <summary>The users who may admit, mute and remove others, whether or not they are present.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>
    /// The participants, in the order in which they joined. Of a webinar's audience, the list contains only this user
    /// and the users with a raised hand.
    /// </summary>
    public IReadOnlyList<ConferencePerson> People { get; init; } = [];

    /// <summary>The users who are waiting to be admitted, the earliest first.</summary>
    public IReadOnlyList<string> Waiting { get; init; } = [];
}

/// <summary>A participant in a conference.</summary>
public sealed record ConferencePerson
{
    /// <summary>The user's id, not the display name.</summary>
    public string User { get; init; } = "";

    /// <summary>Whether the participant is muted.</summary>
    public bool Muted { get; init; }

    /// <summary>Whether the participant has raised their hand.</summary>
    public bool Hand { get; init; }

    /// <summary>Whether a host has brought the participant on the stage of a webinar.</summary>
    public bool Stage { get; init; }

    /// <summary>The media that the user reports sending: audio, camera, screen.</summary>
    public IReadOnlyList<string> Media { get; init; } = [];
}

/// <summary>An action that a user performed in a conference or on a room.</summary>
/// <param name="Act">
/// The action, such as <c>mute</c>. docs/reference/conference-protocol.md and docs/client-protocol.md list them.
/// </param>
/// <param name="Whom">The target user; empty if the action applies to everyone.</param>
/// <param name="Media">For <c>send</c>: the media that the user sends from now on.</param>
public sealed record ConferenceDeed(string Act, string Whom, IReadOnlyList<string> Media);

/// <summary>The source-generated JSON metadata for <see cref="ConferenceState"/>.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(ConferenceState))]
internal sealed partial class ConferenceJson : JsonSerializerContext;
