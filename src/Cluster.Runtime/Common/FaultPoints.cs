namespace ActorCluster.Common;

/// <summary>An operation on a disk, a file store or the database.</summary>
/// <param name="Action">Such as <c>fsync</c>; <see cref="FaultPoints.Sql"/> for all of the database.</param>
/// <param name="Subject">The path, key or statement.</param>
internal readonly record struct FaultPoint(string Action, string Subject);

/// <summary>Lets a test fail each operation of a command in turn. Without a test, it does nothing.</summary>
internal static class FaultPoints
{
    public const string Sql = "sql";

    private static readonly AsyncLocal<Func<FaultPoint, Exception?>?> s_injector = new();

    /// <summary>For the rest of the caller's asynchronous flow: returns the failure of an operation, or null to let it run.</summary>
    public static void Inject(Func<FaultPoint, Exception?> injector) => s_injector.Value = injector;

    /// <summary>Throws the injected failure, if there is one.</summary>
    public static void Pass(string action, string subject)
    {
        if (FailureOf(action, subject) is { } failure)
            throw failure;
    }

    /// <summary>For an operation that reports its failure by a result.</summary>
    public static Exception? FailureOf(string action, string subject) =>
        s_injector.Value?.Invoke(new FaultPoint(action, subject));
}
