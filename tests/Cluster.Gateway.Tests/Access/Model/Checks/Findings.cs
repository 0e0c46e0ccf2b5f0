using System.Text.RegularExpressions;

namespace ActorCluster.Gateway.Tests.Access.Model;

internal enum Violation
{
    /// <summary>A user was shown something, or could do something, that the model forbids.</summary>
    Forbidden,

    /// <summary>Something that the model requires did not arrive.</summary>
    Missed,

    /// <summary>A transport gave another answer than the model, which has one answer for all of them.</summary>
    Differing,
}

/// <param name="Kind">What went wrong.</param>
/// <param name="Where">The command or notification, with its transport.</param>
/// <param name="What">The fact or the answer.</param>
/// <param name="Seed">The sequence.</param>
/// <param name="Trace">The calls that led there.</param>
internal sealed partial record Finding(Violation Kind, string Where, string What, int Seed, IReadOnlyList<string> Trace)
{
    /// <summary>The same for findings that differ only in names and numbers.</summary>
    public string Pattern => Particulars().Replace($"{Kind} in {Where}: {What.Split(" {")[0]}", "_");

    public override string ToString() =>
        $"{Kind} in {Where}: {What}\n    seed {Seed}:\n    {string.Join("\n    ", Trace)}";

    [GeneratedRegex(@"[\w,]*s\d+q( \(guest [\w-]+\))?|\d+|\p{Cs}+")]
    private static partial Regex Particulars();
}

/// <summary>
/// What one sequence has found. After a finding that leaves the model and the product in different states, it cannot go
/// on.
/// </summary>
internal sealed class Findings(int seed)
{
    public List<string> Trace { get; } = [];

    public List<Finding> All { get; } = [];

    public bool HasDiverged { get; private set; }

    public void Add(Violation kind, string where, string what) =>
        All.Add(new Finding(kind, where, what, seed, [.. Trace]));

    public void Diverge(Violation kind, string where, string what)
    {
        Add(kind, where, what);
        HasDiverged = true;
    }

    public void Compare(string where, Facts expected, IEnumerable<string> observed)
    {
        var seen = observed.ToList();
        if (expected.ForbiddenIn(seen).FirstOrDefault() is { } forbidden)
            Add(Violation.Forbidden, where, forbidden);
        if (expected.MissingFrom(seen).FirstOrDefault() is { } missed)
            Add(Violation.Missed, where, missed);
    }

    public void Compare(string where, Call call, Outcome expected, Answer answer)
    {
        if (answer.Code != expected.Code)
        {
            var kind = answer.IsAccepted ? Violation.Forbidden : Violation.Differing;
            var what = $"{answer.Code} in place of {expected.Code} {answer.Body.ToJsonString()}";
            if (expected.Facts is null)
                Diverge(kind, where, what);
            else
                Add(kind, where, what);
        }
        else if (expected.Seq is { } seq && seq != ((long?)answer.Body["seq"] ?? 0))
        {
            Diverge(Violation.Differing, where, $"seq {answer.Body["seq"]} in place of {seq}");
        }
        else
        {
            Compare(where, expected.Facts ?? new Facts(), Observed.In(call, answer));
        }
    }
}
