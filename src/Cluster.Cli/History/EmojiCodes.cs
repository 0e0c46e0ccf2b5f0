using System.Collections.Frozen;
using System.Text;

namespace ActorCluster.Cli.History;

/// <summary>
/// Finds emoji by their short codes. It uses the picker's list, so that imported reactions equal new ones.
/// </summary>
internal static class EmojiCodes
{
    private const int FirstTone = 0x1F3FB;

    private static readonly Lazy<FrozenDictionary<string, (string Emoji, bool HasTones)>> s_all = new(Load);

    /// <summary>
    /// Returns the emoji for a code such as <c>+1</c> or <c>+1::skin-tone-3</c>; null for a custom one.
    /// </summary>
    public static string? Find(string code)
    {
        var parts = code.Split("::skin-tone-");
        if (!s_all.Value.TryGetValue(parts[0] == "simple_smile" ? "slightly_smiling_face" : parts[0], out var found))
            return null;
        if (!found.HasTones || parts is not [_, [>= '2' and <= '6' and var tone]])
            return found.Emoji;
        var first = Rune.GetRuneAt(found.Emoji, 0);
        var rest = found.Emoji[first.Utf16SequenceLength..].TrimStart('\ufe0f');
        return $"{first}{new Rune(FirstTone + tone - '2')}{rest}";
    }

    private static FrozenDictionary<string, (string, bool)> Load()
    {
        using var module = new StreamReader(typeof(EmojiCodes).Assembly.GetManifestResourceStream("emoji.js")!);
        Dictionary<string, (string, bool)> all = [];
        foreach (var line in module.ReadToEnd().Split('`', 2)[1].Split('\n'))
        {
            if (line.Split('|') is not [var emoji, _, var tones, var codes, ..])
                continue;
            foreach (var code in codes.Split(' '))
                all.TryAdd(code, (emoji, tones.Length > 0));
        }
        return all.ToFrozenDictionary();
    }
}
