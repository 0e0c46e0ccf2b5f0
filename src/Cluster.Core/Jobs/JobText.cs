using System.Text;

namespace ActorCluster.Jobs;

/// <summary>What the ledger keeps as input or result. One that the store refuses would fail all that is written with it.</summary>
internal static class JobText
{
    private const int LengthMax = 65_536;

    /// <summary>The rest of a sentence about it; null where it can be kept.</summary>
    public static string? Fault(string text) =>
        text.Length > LengthMax
            ? $"has {text.Length} characters, and {LengthMax} are kept; put it elsewhere, and name the place."
        : text.Contains('\0', StringComparison.Ordinal) || Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)) != text
            ? "is no text; encode bytes, for example as Base64."
        : null;
}
