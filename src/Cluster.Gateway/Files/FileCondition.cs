using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace ActorCluster.Gateway;

/// <summary>
/// Evaluates the preconditions of a download according to RFC 9110, section 13.2.2. Date conditions do not apply,
/// because a file has no Last-Modified header.
/// </summary>
internal static class FileCondition
{
    /// <summary>
    /// Returns the status 412 or 304, or null if the file should be sent. A malformed header is ignored.
    /// </summary>
    public static int? StatusOf(IHeaderDictionary request, string tag)
    {
        if (Matches(request.IfMatch, tag, isStrong: true) == false)
            return StatusCodes.Status412PreconditionFailed;
        if (Matches(request.IfNoneMatch, tag, isStrong: false) == true)
            return StatusCodes.Status304NotModified;
        return null;
    }

    /// <summary>Returns whether the header lists the entity tag; null if the header is absent or malformed.</summary>
    private static bool? Matches(IList<string?> header, string tag, bool isStrong) =>
        EntityTagHeaderValue.TryParseList(header!, out var tags)
            ? tags.Any(candidate =>
                candidate.Equals(EntityTagHeaderValue.Any) || candidate.Compare(new EntityTagHeaderValue(tag), isStrong)
            )
            : null;
}
