using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// A streamed message from its beginning to its end. It is one step, because time would interrupt the message.
/// </summary>
internal sealed class DraftSteps(Scene scene) : Steps(scene)
{
    public IEnumerable<Step> All => [new(4, () => StreamAsync(AnyChat))];

    private async Task StreamAsync(ChatModel room)
    {
        var fields = new JsonObject { ["text"] = Dice.Marker(), ["streamed"] = true };
        if (Dice.Chance(60) && AnyMessage(room) is { } question)
            ReplyTo(room, question, fields);
        if (
            await CallAsync(Member(room), "say", room, fields) is not { IsAccepted: true }
            || Scene.Findings.HasDiverged
        )
            return;
        var message = room.Log[^1];
        var reader = Member(room);
        await CallAsync(reader, "read", room, new() { ["seq"] = message.Seq });
        for (var i = 0; i < 3; i++)
        {
            await AppendAsync(room, message, message.User, message.Pieces + 1);
            await MeanwhileAsync(room, message);
        }

        await AppendAsync(room, message, message.User, message.Pieces + 1, isLast: message.Draft is not null);
        await CallAsync(reader, "rooms");
    }

    private Task MeanwhileAsync(ChatModel room, Entry message)
    {
        var other =
            room is ConversationModel { Blockers.Count: > 0 } ? message.User
            : Dice.Chance(70) ? Member(room)
            : Outsider(room);
        JsonObject Of() => new() { ["seq"] = message.Seq };
        return Dice.Below(8) switch
        {
            0 => AppendAsync(room, message, message.User, Math.Max(1, message.Pieces)),
            1 => AppendAsync(room, message, message.User, message.Pieces + 2),
            2 => AppendAsync(room, message, other, message.Pieces + 1),
            3 => CallAsync(other, "listen", room),
            4 => CallAsync(other, "join", room, new() { ["newest"] = 0L }),
            5 => CallAsync(other, Dice.Of("stopMessage", "stopMessage", "delete"), room, Of()),
            6 when message.Draft is not null => CallAsync(
                message.User,
                "edit",
                room,
                new() { ["seq"] = message.Seq, ["text"] = "x" }
            ),
            _ => CallAsync(message.User, "stopMessage", room, Of()),
        };
    }

    private Task<Answer?> AppendAsync(ChatModel room, Entry message, string user, long piece, bool isLast = false) =>
        CallAsync(
            user,
            "append",
            room,
            new()
            {
                ["seq"] = message.Seq,
                ["piece"] = piece,
                ["text"] =
                    Dice.Chance(30) && message.LastPiece is { } again
                        ? again
                        : $" {Dice.Marker()} @{Dice.Of(Accounts)}",
                ["last"] = isLast,
            }
        );
}
