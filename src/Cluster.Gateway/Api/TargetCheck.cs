using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorCluster.Gateway;

/// <summary>
/// Checks the request target (path and query) of one route for mistakes that would make it do something other than the
/// client intended. Other unknown parameters are ignored, because they may be the application's own.
/// </summary>
/// <remarks>
/// A query parameter with two values is a mistake, and so is a field of the body in the query. To reach an existing
/// room named "." or "..", a client puts a space before the name, as in <c>rooms/%20./messages</c>. A direct
/// conversation with a user who has such an id needs a WebSocket or the hub.
/// </remarks>
/// <param name="parameters">The route's query parameters.</param>
/// <param name="hasRoom">Whether the route's path names a room.</param>
internal sealed class TargetCheck(string[] parameters, bool hasRoom)
{
    /// <summary>
    /// Parameters that filter the results of some routes. Other paged routes reject them instead of returning
    /// unfiltered results.
    /// </summary>
    private static readonly string[] s_filters = ["since", "until", "author", "reply", "invited", "banned"];

    /// <summary>Creates the check for a route.</summary>
    /// <param name="description">The OpenAPI document, which lists each route's parameters.</param>
    /// <param name="method">The route's method.</param>
    /// <param name="pattern">The route's path in that document.</param>
    public static TargetCheck ForRoute(JsonElement description, string method, string pattern)
    {
        var operation = description.GetProperty("paths").GetProperty(pattern).GetProperty(method.ToLowerInvariant());
        var shared = description.GetProperty("components").GetProperty("parameters");
        JsonElement[] listed = operation.TryGetProperty("parameters", out var list) ? [.. list.EnumerateArray()] : [];
        var names = listed
            .Select(parameter =>
                parameter.TryGetProperty("$ref", out var link)
                    ? shared.GetProperty(link.GetString()!.Split('/')[^1])
                    : parameter
            )
            .Where(parameter => parameter.GetProperty("in").ValueEquals("query"))
            .Select(parameter => parameter.GetProperty("name").GetString()!);
        return new([.. names], pattern.Contains("{kind}", StringComparison.Ordinal));
    }

    /// <summary>Checks a request's path and query.</summary>
    /// <exception cref="ApiProblem">The request has a mistake.</exception>
    public void Check(HttpRequest request)
    {
        if (DotSegmentOf(request.HttpContext.Features.Get<IHttpRequestFeature>()?.RawTarget ?? "") is { } dots)
            throw ApiProblem.Invalid(
                $"The path has the segment '{dots}', which web servers remove, so it cannot be used as a name."
            );
        if (parameters.Length == 0)
            return;
        foreach (var (name, values) in request.Query)
        {
            if (CheckParameter(name.ToLowerInvariant(), values.ToString(), request.Query) is { } mistake)
                throw ApiProblem.Invalid(mistake);
        }
    }

    /// <summary>
    /// Returns the first "." or ".." segment, or null. The server removes such segments before routing, so the request
    /// may have reached the wrong route.
    /// </summary>
    private static string? DotSegmentOf(string target) =>
        target
            .Split('?')[0]
            .Split('/')
            .Select(Uri.UnescapeDataString)
            .FirstOrDefault(segment => segment is "." or "..");

    private string? CheckParameter(string name, string value, IQueryCollection query)
    {
        if (parameters.Contains(name, StringComparer.OrdinalIgnoreCase) || !InputMistakes.IsSet(value))
            return null;
        if (
            Array.Find(parameters, known => !query.ContainsKey(known) && InputMistakes.IsMisspelling(name, known)) is
            { } intended
        )
            return $"There is no parameter {InputMistakes.Quoted(name)}; it is called {intended}.";
        var isPaged = parameters.Contains("cursor");
        if (!isPaged && !parameters.Contains("after"))
            return null;
        if (InputMistakes.IsPosition(name, value))
        {
            var alternative = isPaged ? "the page's next as cursor" : "after or Last-Event-ID";
            return $"This route would ignore {name}; continue with {alternative}.";
        }

        if (s_filters.Contains(name))
            return $"This route would ignore {name}, so its results would not be filtered as requested.";
        if (!hasRoom && FieldCheck.Addresses.Contains(name))
            return $"This route would ignore {name}; a room is named in the path.";
        return null;
    }
}
