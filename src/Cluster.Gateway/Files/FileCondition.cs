using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace ActorCluster.Gateway;

/// <summary>The preconditions of a download, by RFC 9110, 13.2.2. Those on dates do not apply, since a file has no Last-Modified.</summary>
internal static class FileCondition
{
    /// <summary>412 or 304; null if the file is to be sent. A malformed header is ignored.</summary>
    public static int? StatusOf(IHeaderDictionary request, string tag) =>
        Matches(request.IfMatch, tag, isStrong: true) == false ? StatusCodes.Status412PreconditionFailed
        : Matches(request.IfNoneMatch, tag, isStrong: false) == true ? StatusCodes.Status304NotModified
        : null;

    private static bool? Matches(IList<string?> header, string tag, bool isStrong) =>
        EntityTagHeaderValue.TryParseList(header!, out var tags)
            ? tags.Any(one =>
                one.Equals(EntityTagHeaderValue.Any) || one.Compare(new EntityTagHeaderValue(tag), isStrong)
            )
            : null;
}
