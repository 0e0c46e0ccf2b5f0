[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.JoinCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>Makes the user a member. A public room that does not exist is created.</summary>
internal sealed record JoinCommand(string User) : RoomCommand(User)
{
    /// <summary>
    /// Whether the user joins over a connection. A conference removes such a user once they have no connection; a chat
    /// room does not.
    /// </summary>
    public bool IsAttended { get; init; }

    /// <summary>
    /// Identifies one of the user's clients; 0 for none. A conference admits only one client of each user at a time.
    /// </summary>
    public ulong Device { get; init; }

    /// <summary>
    /// For a conference guest: the generation number in their link, by which the conference recognizes a revoked link.
    /// It is null for a signed-in user of the application.
    /// </summary>
    public long? GuestLinkGeneration { get; init; }

    /// <summary>Whether a room that this join creates has no owner, because a page merely shows it.</summary>
    public bool CreatesUnowned { get; init; }

    /// <inheritdoc cref="CreatedEvent.IsByServer" />
    public bool IsByServer { get; init; }

    public override uint ContentFingerprint => ComputeFingerprint("join");

    /// <summary>
    /// Includes reading, because on a WebSocket a join also subscribes, and a join must have the same outcome on every
    /// transport.
    /// </summary>
    public override RoomEffects Effects => RoomEffects.Join | RoomEffects.Read;
}

/// <summary>The user became a member.</summary>
internal sealed record JoinedEvent(string User) : RoomEvent(User)
{
    /// <inheritdoc cref="JoinCommand.IsAttended" />
    public bool IsAttended { get; init; }

    /// <inheritdoc cref="JoinCommand.Device" />
    public ulong Device { get; init; }

    /// <summary>Whether the user is an administrator. Only conferences set it.</summary>
    public bool IsAdmin { get; init; }

    public override string Kind => "joined";

    public override EventFacts Describe() => new(RoomEntryKind.Joined);
}

internal sealed class JoinCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<JoinCommand>(
            1,
            "Join",
            join =>
                new()
                {
                    Attended = join.IsAttended,
                    Device = join.Device,
                    ByServer = join.IsByServer,
                    Off = join.CreatesUnowned,
                    // A join has no target, so this field carries the link's generation plus 1, or 0 without a link.
                    TargetSeq = join.GuestLinkGeneration + 1 ?? 0,
                },
            wire =>
                new(wire.User)
                {
                    IsAttended = wire.Attended,
                    Device = wire.Device,
                    IsByServer = wire.ByServer,
                    CreatesUnowned = wire.Off,
                    GuestLinkGeneration = wire.TargetSeq > 0 ? wire.TargetSeq - 1 : null,
                }
        );
        codecs.Look<JoinedEvent>(webhook: "member.joined", archive: "joined", read: (user, _) => new(user));
        codecs.Event<JoinedEvent>(
            RoomWire.Joined,
            joined =>
                new()
                {
                    Attended = joined.IsAttended,
                    Device = joined.Device,
                    Admin = joined.IsAdmin,
                    Audience = joined.IsOfAudience,
                },
            wire =>
                new(wire.User)
                {
                    IsAttended = wire.Attended,
                    Device = wire.Device,
                    IsAdmin = wire.Admin,
                    IsOfAudience = wire.Audience,
                }
        );
    }
}
