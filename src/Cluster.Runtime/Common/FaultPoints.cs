namespace ActorCluster.Common;

/// <summary>An operation on a disk, a file store or the database, into which a test can inject a failure.</summary>
/// <param name="Action">
/// The operation, such as <c>fsync</c>. All database operations are <see cref="FaultPoints.Sql"/>.
/// </param>
/// <param name="Subject">The path, key or statement.</param>
internal readonly record struct FaultPoint(string Action, string Subject);

/// <summary>
/// Fault injection hooks, with which a test fails each operation of a command in turn. Outside tests, they do nothing.
/// </summary>
internal static class FaultPoints
{
    public const string Sql = "sql";

    private static readonly AsyncLocal<Func<FaultPoint, Exception?>?> s_injector = new();

    /// <summary>
    /// Installs an injector for the rest of the caller's asynchronous flow. The injector returns the exception for an
    /// operation, or null to let it run.
    /// </summary>
    public static void Inject(Func<FaultPoint, Exception?> injector) => s_injector.Value = injector;

    /// <summary>Marks a point at which an operation can fail. Throws the injected failure, if there is one.</summary>
    public static void Pass(string action, string subject)
    {
        if (FailureOf(action, subject) is { } failure)
            throw failure;
    }

    /// <summary>
    /// Returns the injected failure, or null. It is for operations that report failure by a result instead of an
    /// exception.
    /// </summary>
    public static Exception? FailureOf(string action, string subject) =>
        s_injector.Value?.Invoke(new FaultPoint(action, subject));
}
