using System.Text.Json;
using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>The kind of an entry in a conference's history.</summary>
public enum ConferenceEntryKind
{
    /// <summary>The user made the conference by joining it.</summary>
    Created,

    /// <summary>The user scheduled the conference, scheduled it again, or moved its start.</summary>
    Scheduled,

    /// <summary>The user waits to be let in.</summary>
    Waits,

    /// <summary>The user came in.</summary>
    Joined,

    /// <summary>The user left, stopped waiting, or lost their last connection.</summary>
    Left,

    /// <summary>The user said something in its chat.</summary>
    Said,

    /// <summary>The user did what <see cref="ConferenceEntry.Act"/> says.</summary>
    Did,

    /// <summary>Its audio and video go over <see cref="ConferenceEntry.Node"/> from now on. There is no user.</summary>
    Placed,

    /// <summary>The user deleted the message <see cref="ConferenceEntry.Of"/>.</summary>
    Deleted,

    /// <summary>The user was erased, and their id has lost the rights that it still had in the conference.</summary>
    Erased,

    /// <summary>
    /// With relays: the user's audio and video go over <see cref="ConferenceEntry.Node"/> from now on. Without a user, that node is
    /// the conference's new home server.
    /// </summary>
    Assigned,
}

/// <summary>An event in a conference.</summary>
/// <param name="Seq">The sequence number, from 1 and without gaps.</param>
/// <param name="At">When the conference accepted the event, by the clock of the node that hosted it.</param>
/// <param name="Kind">The kind.</param>
/// <param name="User">The user's name.</param>
public sealed record ConferenceEntry(long Seq, DateTimeOffset At, ConferenceEntryKind Kind, string User)
{
    /// <summary>What was said, or why it was placed so; else empty.</summary>
    public string Text { get; init; } = "";

    /// <summary>With <see cref="ConferenceEntryKind.Did"/>.</summary>
    public ConferenceAct? Act { get; init; }

    /// <summary>To whom it was done; empty where it concerns all.</summary>
    public string Whom { get; init; } = "";

    /// <summary>With <see cref="ConferenceAct.Send"/>: what the user sends from now on.</summary>
    public MediaKinds Sends { get; init; }

    /// <summary>With <see cref="ConferenceEntryKind.Placed"/> and <see cref="ConferenceEntryKind.Assigned"/>: the node; empty for none.</summary>
    public string Node { get; init; } = "";

    /// <summary>The application's type of a message; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>The application's JSON value on a message; null for none. It is parsed at each call.</summary>
    public JsonElement? Data
    {
        get => CustomData.ValueOf(DataText);
        init => DataText = CustomData.TextOf(value);
    }

    /// <summary>With <see cref="ConferenceEntryKind.Deleted"/>: the message's sequence number.</summary>
    public long Of { get; init; }

    /// <summary>Whether it is a message that was deleted since.</summary>
    public bool IsDeleted { get; init; }

    private string DataText { get; init; } = "";

    internal static ConferenceEntry From(RoomItem item)
    {
        var entry = new ConferenceEntry(
            item.Seq,
            DateTimeOffset.FromUnixTimeMilliseconds(item.AtUnixMs),
            KindOf(item.Event),
            item.Event.User
        );
        return item.Event switch
        {
            SaidEvent said => entry with
            {
                Text = said.Text,
                Type = said.Type,
                DataText = said.Data,
                IsDeleted = said.IsDeleted,
            },
            DeletedEvent deleted => entry with { Of = deleted.Of },
            ConferenceEvent.Did did => entry with { Act = did.Act, Whom = did.Whom, Sends = did.Sends },
            ConferenceEvent.Placed(var media) => entry with { Node = media.Node, Text = media.Reason },
            ConferenceEvent.Assigned { Server: var server } => entry with { Node = server.Node, Text = server.Reason },
            _ => entry,
        };
    }

    private static ConferenceEntryKind KindOf(RoomEvent happened) =>
        happened switch
        {
            CreatedEvent => ConferenceEntryKind.Created,
            JoinedEvent => ConferenceEntryKind.Joined,
            LeftEvent => ConferenceEntryKind.Left,
            SaidEvent => ConferenceEntryKind.Said,
            ConferenceEvent.Scheduled => ConferenceEntryKind.Scheduled,
            DeletedEvent => ConferenceEntryKind.Deleted,
            ErasedEvent => ConferenceEntryKind.Erased,
            ConferenceEvent.Waits => ConferenceEntryKind.Waits,
            ConferenceEvent.Placed => ConferenceEntryKind.Placed,
            ConferenceEvent.Assigned => ConferenceEntryKind.Assigned,
            _ => ConferenceEntryKind.Did,
        };
}
