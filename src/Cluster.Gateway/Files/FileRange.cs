using Microsoft.Net.Http.Headers;

namespace ActorCluster.Gateway;

/// <summary>The byte range of a file that a download returns.</summary>
/// <param name="Offset">The offset of the first byte.</param>
/// <param name="Length">The number of bytes, at least 1.</param>
/// <param name="IsRequested">
/// True if the request asked for this range; false if it had no usable range and gets the whole file.
/// </param>
internal sealed record FileRange(long Offset, long Length, bool IsRequested)
{
    /// <summary>
    /// Evaluates the <c>Range</c> and <c>If-Range</c> headers according to RFC 9110. A malformed header, several ranges
    /// or a failed condition result in the whole file.
    /// </summary>
    /// <returns>Null if the range lies outside the file.</returns>
    public static FileRange? FromHeaders(string? range, string? ifRange, string tag, long bytes)
    {
        if (
            !RangeHeaderValue.TryParse(range, out var requested)
            || requested.Ranges.Count != 1
            || !requested.Unit.Equals("bytes", StringComparison.OrdinalIgnoreCase)
            || (ifRange is not null && ifRange.Trim() != tag)
        )
        {
            return new FileRange(0, bytes, IsRequested: false);
        }

        var only = requested.Ranges.First();
        var first = only.From ?? Math.Max(0, bytes - only.To!.Value);
        var last = only.From is null ? bytes - 1 : Math.Min(only.To ?? long.MaxValue, bytes - 1);
        return first < bytes ? new FileRange(first, last - first + 1, IsRequested: true) : null;
    }
}
