using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Gateway;

namespace ActorCluster.Bench.Office;

/// <summary>A room as a <see cref="Page"/> knows it.</summary>
internal sealed class PageRoom(string name)
{
    public string Name => name;

    public long Head { get; set; }

    /// <summary>The time of the item at <see cref="Head"/>.</summary>
    public long At { get; set; }

    public long Read { get; set; }

    public long ReadAtMs { get; set; } = -Page.ReadEveryMs;

    public bool IsFollowed { get; set; }

    /// <summary>The pages of its history that are on their way.</summary>
    public int Loading { get; set; }

    /// <summary>The users whose names it shows.</summary>
    public HashSet<string> Shown { get; } = new(StringComparer.Ordinal);

    public string? LastAuthor { get; private set; }

    /// <summary>Its entry in the list, which the page keeps up to date from the stream.</summary>
    private OwnRoom Entry { get; set; } = new(name, 0, RoomRole.Member);

    public ulong Fingerprint =>
        RoomListDelta.FingerprintOf(
            Entry with
            {
                Head = Head,
                Read = Read,
                At = DateTimeOffset.FromUnixTimeMilliseconds(At),
            },
            ""
        );

    public void TakeEntry(JsonElement entry)
    {
        Entry = Entry with
        {
            Since = entry.GetProperty("since").GetInt64(),
            Role = Enum.Parse<RoomRole>(entry.GetProperty("role").GetString()!, ignoreCase: true),
        };
        TakeCounts(entry);
        if (entry.TryGetProperty("last", out var last))
            TakeLast(last);
    }

    public void TakeLast(JsonElement message)
    {
        LastAuthor = message.GetProperty("user").GetString();
        Entry = Entry with
        {
            Last = new(
                message.GetProperty("seq").GetInt64(),
                new SaidEvent("", message.GetProperty("text").GetString()!),
                0
            ),
        };
    }

    public void TakeCounts(JsonElement counts)
    {
        if (counts.GetProperty("read").GetInt64() is var read && read < Read)
            return;
        Read = read;
        Entry = Entry with
        {
            Head = counts.GetProperty("head").GetInt64(),
            Unread = counts.GetProperty("unread").GetInt64(),
            Mentions = counts.TryGetProperty("mentions", out var mentions) ? mentions.GetInt32() : 0,
        };
    }

    /// <summary>Counts the message at <see cref="Head"/>. Returns whether it mentions the user.</summary>
    public bool Count(JsonElement message, string user)
    {
        if (Head <= Entry.Head || message.GetProperty("user").ValueEquals(user))
            return false;
        var isMention =
            message.GetProperty("text").GetString() is ['@', ..] text
            && text.StartsWith($"@{user} ", StringComparison.Ordinal);
        Entry = Entry with { Unread = Entry.Unread + 1, Mentions = Entry.Mentions + (isMention ? 1 : 0) };
        return isMention;
    }

    public void ReadAll()
    {
        Read = Head;
        Entry = Entry with { Unread = 0, Mentions = 0 };
    }
}
