using System.Text.Json;
using ActorCluster.ChatRooms;

namespace ActorCluster.Conferences;

/// <summary>The kind of an entry in a conference's history.</summary>
public enum ConferenceEntryKind
{
    /// <summary>The user created the conference by joining it.</summary>
    Created,

    /// <summary>The user scheduled the conference, scheduled it again, or moved its start.</summary>
    Scheduled,

    /// <summary>The user waits to be admitted.</summary>
    Waits,

    /// <summary>The user joined.</summary>
    Joined,

    /// <summary>The user left, stopped waiting, or lost their last connection.</summary>
    Left,

    /// <summary>The user sent a message to the conference's chat.</summary>
    Said,

    /// <summary>The user performed the action in <see cref="ConferenceEntry.Act"/>.</summary>
    Did,

    /// <summary>
    /// The conference uses the media server of <see cref="ConferenceEntry.Node"/> from now on. The entry has no user.
    /// </summary>
    Placed,

    /// <summary>The user deleted the message whose sequence number is in <see cref="ConferenceEntry.Of"/>.</summary>
    Deleted,

    /// <summary>The user was erased, and their id has lost the rights that it still had in the conference.</summary>
    Erased,

    /// <summary>
    /// In a conference that may use several media servers, the user was assigned to the server of
    /// <see cref="ConferenceEntry.Node"/>. If the entry has no user, that node is the conference's new home server: the
    /// one on which the conference as a whole is placed.
    /// </summary>
    Assigned,
}

/// <summary>An event in a conference.</summary>
/// <param name="Seq">The sequence number, from 1 and without gaps.</param>
/// <param name="At">When the conference accepted the event, by the clock of the node that hosted it.</param>
/// <param name="Kind">The kind.</param>
/// <param name="User">The user's id, not the display name.</param>
public sealed record ConferenceEntry(long Seq, DateTimeOffset At, ConferenceEntryKind Kind, string User)
{
    /// <summary>The text of a message, or the reason for a placement or an assignment; otherwise empty.</summary>
    public string Text { get; init; } = "";

    /// <summary>The action of a <see cref="ConferenceEntryKind.Did"/> entry; otherwise null.</summary>
    public ConferenceAct? Act { get; init; }

    /// <summary>The user whom the action targets; empty if it applies to the whole conference.</summary>
    public string Whom { get; init; } = "";

    /// <summary>With <see cref="ConferenceAct.Send"/>: the media that the user sends from now on.</summary>
    public MediaKinds Sends { get; init; }

    /// <summary>
    /// With <see cref="ConferenceEntryKind.Placed"/> and <see cref="ConferenceEntryKind.Assigned"/>: the node; empty
    /// for none.
    /// </summary>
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

    /// <summary>Whether the entry is a message that has since been deleted.</summary>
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
            SaidEvent message => entry with
            {
                Text = message.Text,
                Type = message.Type,
                DataText = message.Data,
                IsDeleted = message.IsDeleted,
            },
            DeletedEvent deleted => entry with { Of = deleted.MessageSeq },
            ConferenceEvent.Did did => entry with { Act = did.Act, Whom = did.Whom, Sends = did.Sends },
            ConferenceEvent.Placed(var media) => entry with { Node = media.Node, Text = media.Reason },
            ConferenceEvent.Assigned { Server: var server } => entry with { Node = server.Node, Text = server.Reason },
            _ => entry,
        };
    }

    private static ConferenceEntryKind KindOf(RoomEvent roomEvent) =>
        roomEvent switch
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
