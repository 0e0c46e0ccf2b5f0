using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// Validates and sends the commands that change a room. They take effect exactly once, and per room in the order of the
/// calls. <see cref="ClusterClient"/> documents each method.
/// </summary>
internal sealed class RoomCommands(CommandSender sender)
{
    public Task<long> CreateAsync(
        string room,
        string? type,
        JsonElement? data,
        string? title,
        string? topic,
        CancellationToken cancel
    ) =>
        sender.SendForSeqAsync(
            CommandKind.Create,
            room,
            new()
            {
                Title = title,
                Topic = topic,
                Type = type,
                Data = data,
            },
            cancel
        );

    public Task<long> SetDataAsync(string room, string? type, JsonElement? data, CancellationToken cancel) =>
        sender.SendForSeqAsync(CommandKind.SetData, room, new() { Type = type, Data = data }, cancel);

    public Task<Joined> JoinAsync(string room, CancellationToken cancel) =>
        sender.SendForResultAsync<Joined>(CommandKind.Join, Require.Room(room), default, cancel);

    public Task<Joined> JoinNewestAsync(string room, int newest, bool ifMember, CancellationToken cancel)
    {
        if (newest is < 0 or > Require.ListMax)
            throw new ArgumentOutOfRangeException(nameof(newest), newest, $"Give 0 to {Require.ListMax} items.");
        return sender.SendForResultAsync<Joined>(
            CommandKind.Join,
            Require.Room(room),
            new() { Newest = newest, IfMember = ifMember },
            cancel
        );
    }

    public Task<long> LeaveAsync(string room, CancellationToken cancel) =>
        sender.SendForSeqAsync(CommandKind.Leave, room, default, cancel);

    public Task<long> SayAsync(string room, string text, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(text);
        return sender.SendForSeqAsync(CommandKind.Say, room, new() { Text = text }, cancel);
    }

    public Task<long> ReplyAsync(string room, long reply, string text, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(text);
        return sender.SendForSeqAsync(
            CommandKind.Say,
            room,
            new() { Text = text, Reply = Require.SeqAtLeast(1, reply) },
            cancel
        );
    }

    public Task<long> AnswerAsync(string room, RoomItem message, string text, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(text);
        var fields = new CommandFields
        {
            Text = text,
            Reply = message.Reply > 0 ? message.Reply : message.Seq,
            Answers = message.Seq,
        };
        return sender.SendForSeqAsync(CommandKind.Say, room, fields, cancel);
    }

    public Task<long> SayWithDataAsync(
        string room,
        string text,
        string? type,
        JsonElement? data,
        long reply,
        IReadOnlyCollection<RoomFile>? files,
        CancellationToken cancel
    )
    {
        ArgumentNullException.ThrowIfNull(text);
        var fields = new CommandFields
        {
            Text = text,
            Type = type,
            Data = data,
            Reply = reply > 0 ? reply : null,
            Files = files is { Count: > 0 } ? [.. files.Select(file => file.Id)] : null,
        };
        return sender.SendForSeqAsync(CommandKind.Say, room, fields, cancel);
    }

    public Task<long> EditWithDataAsync(string room, long seq, string text, JsonElement data, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(text);
        return sender.SendForSeqAsync(
            CommandKind.Edit,
            room,
            new()
            {
                Seq = Require.SeqAtLeast(1, seq),
                Text = text,
                Data = data,
            },
            cancel
        );
    }

    public Task<long> EditAsync(string room, long seq, string text, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(text);
        return sender.SendForSeqAsync(
            CommandKind.Edit,
            room,
            new() { Seq = Require.SeqAtLeast(1, seq), Text = text },
            cancel
        );
    }

    public Task<long> DeleteAsync(string room, long seq, CancellationToken cancel) =>
        sender.SendForSeqAsync(CommandKind.Delete, room, new() { Seq = Require.SeqAtLeast(1, seq) }, cancel);

    public Task<long> ReactAsync(string room, long seq, string emoji, bool off, CancellationToken cancel)
    {
        ArgumentException.ThrowIfNullOrEmpty(emoji);
        return sender.SendForSeqAsync(
            CommandKind.React,
            room,
            new()
            {
                Seq = Require.SeqAtLeast(1, seq),
                Text = emoji,
                Off = off,
            },
            cancel
        );
    }

    public Task<long> PinMessageAsync(string room, long seq, CancellationToken cancel) =>
        sender.SendForSeqAsync(CommandKind.Pin, room, new() { Seq = Require.SeqAtLeast(1, seq) }, cancel);

    public Task<long> StopMessageAsync(string room, long seq, CancellationToken cancel) =>
        sender.SendForSeqAsync(CommandKind.StopMessage, room, new() { Seq = Require.SeqAtLeast(1, seq) }, cancel);

    public Task<long> BlockAsync(string user, bool isOff, CancellationToken cancel) =>
        sender.SendForSeqAsync(CommandKind.Block, RoomAddress.Direct(user), new() { Off = isOff }, cancel);

    public Task<long> UnpinMessageAsync(string room, long seq, CancellationToken cancel) =>
        sender.SendForSeqAsync(CommandKind.Unpin, room, new() { Seq = Require.SeqAtLeast(1, seq) }, cancel);

    public Task<long> DoAsync(string room, string act, string? whom, string? text, CancellationToken cancel)
    {
        ArgumentException.ThrowIfNullOrEmpty(act);
        return sender.SendForSeqAsync(
            CommandKind.Do,
            room,
            new()
            {
                Act = act,
                Whom = whom,
                Text = text,
            },
            cancel
        );
    }

    public Task<long> SayAsync(
        string room,
        string text,
        IReadOnlyCollection<RoomFile> files,
        long reply,
        CancellationToken cancel
    )
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(files);
        return sender.SendForSeqAsync(
            CommandKind.Say,
            room,
            new()
            {
                Text = text,
                Reply = reply > 0 ? reply : null,
                Files = files.Count > 0 ? [.. files.Select(f => f.Id)] : null,
            },
            cancel
        );
    }
}
