namespace ActorCluster.Common;

/// <summary>Describes the exceptions of an application's code for operators.</summary>
internal static class Causes
{
    /// <summary>An outer message is cut at this length, so that lists still show the cause.</summary>
    private const int OuterLengthMax = 200;

    /// <summary>Returns an exception's message, followed by its innermost cause if that adds anything.</summary>
    public static string MessageOf(Exception failure)
    {
        var cause = failure;
        while (cause.InnerException is { } inner)
            cause = inner;
        return failure.Message.Contains(cause.Message, StringComparison.Ordinal)
            ? failure.Message
            : $"{OneLine.Sanitize(failure.Message, OuterLengthMax)} ---> {cause.GetType().Name}: {cause.Message}";
    }
}
