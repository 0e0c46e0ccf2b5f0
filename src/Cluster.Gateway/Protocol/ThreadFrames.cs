using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>The fields of the queries <c>threads</c> and <c>answers</c>.</summary>
internal static class ThreadFrames
{
    /// <summary>Returns none unless <c>seqs</c> is an array of positive integers.</summary>
    public static IReadOnlyList<long> ParseSeqs(JsonElement root)
    {
        if (!root.TryGetProperty("seqs", out var list) || list.ValueKind != JsonValueKind.Array)
            return [];
        var seqs = list.EnumerateArray()
            .Select(value => value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var seq) ? seq : 0)
            .ToList();
        return seqs.Exists(seq => seq <= 0) ? [] : seqs;
    }

    public static void WriteThreads(Utf8JsonWriter json, IReadOnlyList<MessageThread> threads)
    {
        json.WriteStartArray("threads");
        foreach (var (first, replies, isPartial) in threads)
        {
            json.WriteStartObject();
            json.WriteNumber("seq", first.Seq);
            json.WriteString("user", first.User);
            json.WriteStartArray("writers");
            foreach (var writer in replies.GroupBy(reply => reply.User))
                WriteWriter(json, writer);
            json.WriteEndArray();
            if (isPartial)
                json.WriteBoolean("partial", true);
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    public static void WriteAnswers(Utf8JsonWriter json, List<MissingAnswer> answers)
    {
        json.WriteStartArray("answers");
        foreach (var (seq, assistant, state) in answers)
        {
            json.WriteStartObject();
            json.WriteNumber("seq", seq);
            json.WriteString("user", assistant);
            json.WriteString("state", EnumNames.Of(state));
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    private static void WriteWriter(Utf8JsonWriter json, IGrouping<string, ReplyRow> writer)
    {
        json.WriteStartObject();
        json.WriteString("user", writer.Key);
        json.WriteNumber("first", writer.First().Seq);
        json.WriteStartArray("seqs");
        foreach (var reply in writer.Where(reply => !reply.IsDeleted))
            json.WriteNumberValue(reply.Seq);
        json.WriteEndArray();
        json.WriteEndObject();
    }
}
