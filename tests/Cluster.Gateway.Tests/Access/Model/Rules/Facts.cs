using System.Text.RegularExpressions;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// What a user must be shown and what they may be shown, as short sentences. Any other sentence is forbidden.
/// </summary>
internal sealed partial class Facts
{
    private readonly HashSet<string> _required = [];
    private readonly HashSet<string> _allowed = [];
    private readonly List<string> _allowedBeginnings = [];

    /// <summary>
    /// Every text that a sequence writes has a marker of its own, by which it is found in any answer.
    /// </summary>
    public static IEnumerable<string> MarkersIn(string? text) =>
        Marker().Matches(text ?? "").Select(found => found.Value);

    public static IEnumerable<string> Shows(string subject, params IEnumerable<string?> texts) =>
        texts.SelectMany(MarkersIn).Select(marker => $"{subject} shows {marker}");

    public Facts Require(params IEnumerable<string> facts)
    {
        _required.UnionWith(facts);
        return this;
    }

    public Facts Allow(params IEnumerable<string> facts)
    {
        _allowed.UnionWith(facts);
        return this;
    }

    public Facts AllowAny(string beginning)
    {
        _allowedBeginnings.Add(beginning);
        return this;
    }

    public Facts Add(Facts other, bool isRequired = true)
    {
        (isRequired ? _required : _allowed).UnionWith(other._required);
        _allowed.UnionWith(other._allowed);
        _allowedBeginnings.AddRange(other._allowedBeginnings);
        return this;
    }

    public IEnumerable<string> ForbiddenIn(IEnumerable<string> seen) =>
        seen.Where(fact =>
            !_required.Contains(fact)
            && !_allowed.Contains(fact)
            && !_allowedBeginnings.Exists(beginning => fact.StartsWith(beginning, StringComparison.Ordinal))
        );

    public IEnumerable<string> MissingFrom(IEnumerable<string> seen) => _required.Except(seen);

    [GeneratedRegex(@"m\d+s\d+q")]
    private static partial Regex Marker();
}
