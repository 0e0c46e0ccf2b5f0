using ActorCluster.ChatRooms;

[assembly: ActorCluster.Rooms.RoomCodec<ActorCluster.Rooms.JoinCodec>]

namespace ActorCluster.Rooms;

/// <summary>Makes the user a member. A public room that does not exist is created.</summary>
internal sealed record JoinCommand(string User) : RoomCommand(User)
{
    /// <summary>
    /// Whether the user joins over a connection. A conference removes such a user once they have no connection; a chat
    /// room does not.
    /// </summary>
    public bool IsAttended { get; init; }

    /// <summary>
    /// Identifies one of a user's clients, because a conference admits one of them at a time; 0 for none.
    /// </summary>
    public ulong Device { get; init; }

    /// <summary>The generation of the guest link that the user followed; null for a user of the application.</summary>
    public long? GuestLink { get; init; }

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
                    Of = join.GuestLink + 1 ?? 0,
                },
            wire =>
                new(wire.User)
                {
                    IsAttended = wire.Attended,
                    Device = wire.Device,
                    GuestLink = wire.Of > 0 ? wire.Of - 1 : null,
                }
        );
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
