using System.Diagnostics.CodeAnalysis;

namespace ActorCluster.Diagnosis;

/// <summary>A problem that the diagnostics, the periodic self-checks of a node, have found.</summary>
/// <param name="Kind">
/// <c>no-coordinator</c>, <c>alive-twice</c>, <c>no-unique-key</c>, <c>two-writers</c>, <c>lost-events</c>,
/// <c>writes-fail</c>, <c>damaged</c>, <c>one-copy</c>, <c>files</c>, <c>task-fails</c> or <c>settings</c>.
/// </param>
/// <param name="IsFault">True if one of ActorCluster's guarantees is violated; false for a warning.</param>
/// <param name="Text">A readable description of the problem and its fix.</param>
public sealed record Finding(string Kind, bool IsFault, string Text)
{
    /// <summary>
    /// The problem's stable code, which docs/reference/conditions.md lists. It tells apart the problems that share the
    /// <see cref="Kind"/> <c>settings</c>, and equals the kind for all others. Equality ignores it.
    /// </summary>
    public string Code { get; init; } = Kind;

    /// <summary>What the problem is about, if its code can apply to several things, such as a task's name.</summary>
    internal string Subject { get; init; } = "";

    /// <summary>The severity as operators see it.</summary>
    internal string Severity => IsFault ? "fault" : "warning";

    /// <summary>Compares the kind, the severity and the text.</summary>
    public bool Equals(Finding? other) => (Kind, IsFault, Text) == (other?.Kind, other?.IsFault, other?.Text);

    /// <inheritdoc />
    public override int GetHashCode() => HashCode.Combine(Kind, IsFault, Text);

    /// <summary>The maximum number of reported problems of one kind.</summary>
    internal const int ReportedMax = 20;

    /// <summary>Creates a warning of the kind <c>settings</c>, or returns null if there is no text.</summary>
    /// <param name="code">One of the <see cref="Codes"/>.</param>
    /// <param name="text">The description, which anybody can read.</param>
    /// <param name="subject">See <see cref="Subject"/>.</param>
    [return: NotNullIfNotNull(nameof(text))]
    internal static Finding? Warning(string code, string? text, string subject = "") =>
        text is null ? null : new("settings", IsFault: false, text) { Code = code, Subject = subject };

    /// <summary>Creates a <see cref="Warning"/> for each text.</summary>
    internal static IEnumerable<Finding> Warnings(string code, IEnumerable<string?> texts, string subject = "") =>
        texts.OfType<string>().Select(text => Warning(code, text, subject));

    internal static Finding ForDamage(string damage) =>
        new(Codes.Damaged, IsFault: true, $"The database is damaged: {damage}. Restore a backup.");
}
