using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorCluster.Gateway;

/// <summary>
/// Rejects a path or query that would make one route do something else than was asked. Other unknown parameters are ignored: they may
/// be the application's own.
/// </summary>
/// <param name="parameters">The route's query parameters.</param>
/// <param name="hasRoom">Whether its path names a room.</param>
internal sealed class TargetCheck(string[] parameters, bool hasRoom)
{
    private static readonly string[] s_filters = ["since", "until", "author", "reply", "invited"];

    /// <param name="description">The OpenAPI document, which lists each route's parameters.</param>
    /// <param name="method">The route's method.</param>
    /// <param name="pattern">Its path in that document.</param>
    public static TargetCheck Of(JsonElement description, string method, string pattern)
    {
        var operation = description.GetProperty("paths").GetProperty(pattern).GetProperty(method.ToLowerInvariant());
        var shared = description.GetProperty("components").GetProperty("parameters");
        JsonElement[] listed = operation.TryGetProperty("parameters", out var list) ? [.. list.EnumerateArray()] : [];
        var names = listed
            .Select(one =>
                one.TryGetProperty("$ref", out var link) ? shared.GetProperty(link.GetString()!.Split('/')[^1]) : one
            )
            .Where(one => one.GetProperty("in").ValueEquals("query"))
            .Select(one => one.GetProperty("name").GetString()!);
        return new([.. names], pattern.Contains("{kind}", StringComparison.Ordinal));
    }

    /// <exception cref="ApiProblem">The request has such a mistake.</exception>
    public void Check(HttpRequest request)
    {
        if (DotSegmentOf(request.HttpContext.Features.Get<IHttpRequestFeature>()?.RawTarget ?? "") is { } dots)
            throw ApiProblem.Invalid(
                $"The path has the segment '{dots}', which web servers remove, so it cannot name anything."
            );
        if (parameters.Length == 0)
            return;
        foreach (var (name, values) in request.Query)
        {
            if (WhyNot(name.ToLowerInvariant(), values.ToString(), request.Query) is { } why)
                throw ApiProblem.Invalid(why);
        }
    }

    /// <summary>The request was routed without it, and may have reached another route.</summary>
    private static string? DotSegmentOf(string target) =>
        target
            .Split('?')[0]
            .Split('/')
            .Select(Uri.UnescapeDataString)
            .FirstOrDefault(segment => segment is "." or "..");

    private string? WhyNot(string name, string value, IQueryCollection query)
    {
        if (parameters.Contains(name, StringComparer.OrdinalIgnoreCase) || !Mistakes.IsSet(value))
            return null;
        if (
            Array.Find(parameters, known => !query.ContainsKey(known) && Mistakes.IsMisspelling(name, known)) is
            { } meant
        )
            return $"There is no parameter {Mistakes.Quoted(name)}; it is called {meant}.";
        var isPaged = parameters.Contains("cursor");
        if (!isPaged && !parameters.Contains("after"))
            return null;
        if (Mistakes.IsPosition(name, value))
            return $"This route would ignore {name}; continue with {(isPaged ? "the page's next as cursor" : "after or Last-Event-ID")}.";
        return s_filters.Contains(name)
                ? $"This route would ignore {name}, and answer with more or other entries than were asked for."
            : !hasRoom && FieldCheck.Addresses.Contains(name)
                ? $"This route would ignore {name}; a room is named in the path."
            : null;
    }
}
