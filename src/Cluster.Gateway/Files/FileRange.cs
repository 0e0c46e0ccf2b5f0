using Microsoft.Net.Http.Headers;

namespace ActorCluster.Gateway;

/// <summary>The part of a file that a request gets.</summary>
/// <param name="Offset">Its first byte.</param>
/// <param name="Length">At least 1.</param>
/// <param name="IsAsked">False for the whole file in answer to no usable range.</param>
internal sealed record FileRange(long Offset, long Length, bool IsAsked)
{
    /// <summary>By RFC 9110. A malformed header, several ranges and a condition that fails all get the whole file.</summary>
    /// <returns>Null if the range lies outside the file.</returns>
    public static FileRange? Of(string? range, string? ifRange, string tag, long bytes)
    {
        if (
            !RangeHeaderValue.TryParse(range, out var asked)
            || asked.Ranges.Count != 1
            || !asked.Unit.Equals("bytes", StringComparison.OrdinalIgnoreCase)
            || (ifRange is not null && ifRange.Trim() != tag)
        )
        {
            return new FileRange(0, bytes, IsAsked: false);
        }

        var only = asked.Ranges.First();
        var first = only.From ?? Math.Max(0, bytes - only.To!.Value);
        var last = only.From is null ? bytes - 1 : Math.Min(only.To ?? long.MaxValue, bytes - 1);
        return first < bytes ? new FileRange(first, last - first + 1, IsAsked: true) : null;
    }
}
