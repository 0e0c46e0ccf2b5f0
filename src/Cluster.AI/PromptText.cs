using System.Text.Encodings.Web;
using System.Text.Json;
using ActorCluster.ChatRooms;

namespace ActorCluster.AI;

/// <summary>Words one message for the model. Whatever users see and the model does not get is named in a note.</summary>
/// <remarks>
/// Authors, notes and quotations begin at the start of a line. A user's text that could be taken for one is indented.
/// </remarks>
internal static class PromptText
{
    public const string Omission = "\n[…]\n";
    public const int QuotedMax = 200;

    private const string Indent = "  ";
    private const string Missing = "[The message that this refers to is not available.]";

    /// <summary>Adds notes on files and data, and on another author's unfinished text.</summary>
    public static RoomEntry WithNotes(RoomEntry message, string assistant)
    {
        string[] lines =
        [
            message.User == assistant || IsPlain(message.Text) ? message.Text : Indented(message.Text),
            .. message.Files.Select(file => $"[Attached file, content not included: {InOneLine(file.Name)}]"),
            message switch
            {
                { IsOff: true } => "",
                { Stream: not StreamState.None } when message.User == assistant => "",
                { Stream: StreamState.Open } => "[This message is still being written, so its text is missing.]",
                { Stream: StreamState.Interrupted or StreamState.Stopped } => "[This message broke off.]",
                { Data: not null } or { Type.Length: > 0 } => "[Attached data, not included]",
                _ => "",
            },
        ];
        return message with { Text = string.Join('\n', lines.Where(line => line.Length > 0)) };
    }

    /// <summary>
    /// Lets a reply quote the message that it answers, or else the first and last of its thread, unless it follows them
    /// directly.
    /// </summary>
    public static string WithQuotation(List<RoomEntry> messages, int index, bool hasAuthor)
    {
        var reply = messages[index];
        var target = reply.Answers > 0 ? reply.Answers : reply.Of;
        var related = messages[..index]
            .FindAll(message => reply.Answers > 0 ? message.Seq == target : IsInThreadOf(reply, message));
        List<string> quoted = target == 0 || related.Exists(message => message.Seq == target) ? [] : [Missing];
        if (related.Count > 0 && related[^1].Seq != messages[index - 1].Seq)
            quoted.AddRange(
                related.Where((_, at) => at == 0 || at == related.Count - 1).Select(message => message.Text)
            );
        var lines = quoted.Select(text => $"> {InOneLine(Shorten(text.Trim(), QuotedMax))}\n");
        var indent = hasAuthor && reply.Text is not ['[' or ' ', ..] ? Indent : "";
        return quoted.Count == 0 ? reply.Text : $"{string.Concat(lines)}\n{indent}{reply.Text}";
    }

    /// <summary>Puts the author before a text from <see cref="WithQuotation"/>.</summary>
    public static string WithAuthor(RoomEntry message, string? name, string text)
    {
        var author =
            message.IsSystem ? "[System message]"
            : message.User is ['[' or '>' or '"' or ' ', ..] || message.User.Contains(": ", StringComparison.Ordinal)
                ? $"\"{JsonEncodedText.Encode(message.User)}\""
            : message.User;
        if (name is not null && !message.IsSystem)
            author = $"\"{JsonEncodedText.Encode(name, JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\" ({author})";
        return text.StartsWith(Indent, StringComparison.Ordinal) ? $"{author}:\n{text}" : $"{author}: {text}";
    }

    /// <summary>Like <see cref="Shorten"/>, for a text from <see cref="WithNotes"/>.</summary>
    public static RoomEntry Shortened(RoomEntry message, int length, string assistant)
    {
        var omission = message.User == assistant ? Omission : Omission + Indent;
        return message with { Text = Shorten(message.Text, length, omission) };
    }

    public static bool IsInThreadOf(RoomEntry reply, RoomEntry message) =>
        reply.Of > 0 && (message.Seq == reply.Of || message.Of == reply.Of);

    /// <summary>Drops the middle, so that the model can continue an answer that was cut short.</summary>
    private static string Shorten(string text, int length, string omission = Omission)
    {
        if (text.Length <= length)
            return text;
        var half = (length - omission.Length) / 2;
        var head = char.IsLowSurrogate(text[half]) ? half - 1 : half;
        var tail = char.IsLowSurrogate(text[^half]) ? half - 1 : half;
        return text[..head] + omission + text[^tail..];
    }

    private static bool IsPlain(string text) =>
        text.Length == 0 || (text[0] is not ('[' or '>' or ' ') && LinesOf(text).Length == 1);

    private static string Indented(string text) => Indent + string.Join($"\n{Indent}", LinesOf(text));

    private static string InOneLine(string text) => string.Join(' ', LinesOf(text));

    private static string[] LinesOf(string text) => text.ReplaceLineEndings("\n").Split('\n', '\v');
}
