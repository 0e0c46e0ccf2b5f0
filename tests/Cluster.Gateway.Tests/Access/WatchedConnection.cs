using System.Diagnostics;
using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access;

/// <summary>A connection of which every frame is checked against the model.</summary>
internal sealed class WatchedConnection(RawClient client, string user, AccessModel model, Action<string> violate) : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly List<long> _streamed = [];
    private long _id;

    public string User => user;

    /// <summary>Every message after this must be streamed; null while the connection need not follow the room.</summary>
    public long? FollowsAfter { get; private set; }

    /// <summary>The frames <c>left</c> and <c>rewind</c> that it has got and nobody has expected yet.</summary>
    public HashSet<string> Told { get; } = [];

    /// <summary>How many frames <c>typing</c> it may still get.</summary>
    public int TypingAllowed { get; set; }

    public void Follow(long? after) => FollowsAfter = after;

    public async Task<long> SendAsync(string fields)
    {
        await client.SendAsync($"{{\"op\":\"cmd\",\"id\":{++_id},{fields}}}");
        return _id;
    }

    /// <summary>Returns the answer if it is <c>ok</c>, else null.</summary>
    public async Task<JsonObject?> AskAsync(string fields) => await AnswerAsync(await SendAsync(fields));

    /// <inheritdoc cref="AskAsync"/>
    public async Task<JsonObject?> AnswerAsync(long id)
    {
        while (true)
        {
            var frame = await client.NextAsync() ?? throw new InvalidOperationException($"The connection of {user} was closed.");
            Check(frame);
            if ((string?)frame["op"] is "ok" or "err" && (long)frame["id"]! == id) return (string?)frame["op"] == "ok" ? frame : null;
        }
    }

    /// <summary>Reads what has come, and waits for each message that it must get.</summary>
    public async Task CatchUpAsync()
    {
        var due = model.Messages.Select(message => message.Seq).Where(seq => seq > FollowsAfter).ToList();
        if (await UntilAsync(() => due.TrueForAll(_streamed.Contains)) && _streamed.Where(due.Contains).TakeLast(due.Count).SequenceEqual(due)) return;
        violate($"missed: {user} follows after {FollowsAfter} and must get [{string.Join(' ', due)}], but got [{string.Join(' ', _streamed)}]");
        FollowsAfter = null;
    }

    public async Task ExpectAsync(string op)
    {
        if (!await UntilAsync(() => Told.Remove(op))) violate($"not told: {user} got no frame {op}");
    }

    public ValueTask DisposeAsync() => client.DisposeAsync();

    private async Task<bool> UntilAsync(Func<bool> holds)
    {
        var since = Stopwatch.GetTimestamp();
        using var again = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        for (var attempt = 0; Stopwatch.GetElapsedTime(since) < Patience; attempt++)
        {
            await AskAsync("\"cmd\":\"ping\"");
            if (holds()) return true;
            if (attempt > 2) await again.WaitForNextTickAsync();
        }

        return false;
    }

    private void Check(JsonObject frame)
    {
        var op = (string)frame["op"]!;
        if (op is "left" or "rewind") Told.Add(op);
        if (op == "typing" && --TypingAllowed < 0) violate($"forbidden: {user} is told that {frame["user"]} types");
        var found = frame["found"]?.AsArray().Select(one => one!["item"]) ?? [];
        foreach (var item in found.Concat(frame["items"]?.AsArray() ?? []))
        {
            var seq = (long)item!["seq"]!;
            var showsText = (string?)item["kind"] == "edited" && item["text"] is not null;
            if (!model.MayRead(user, seq) || (showsText && !model.MayRead(user, (long)item["of"]!))) violate($"forbidden: {user} got {item.ToJsonString()}");
            if (op == "items") _streamed.Add(seq);
        }
    }
}
