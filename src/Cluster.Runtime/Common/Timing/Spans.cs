using System.Diagnostics;

namespace ActorCluster.Common;

/// <summary>
/// Creates tracing spans that follow OpenTelemetry's conventions for RPC and messaging. No span names a user or a room.
/// The methods that start a span return null while there is no listener. Their parameter <c>parent</c> is the W3C
/// <c>traceparent</c> of a remote parent span, or empty for none.
/// </summary>
internal static class Spans
{
    /// <summary>The name of the activity source, and of the meter.</summary>
    public const string Name = "ActorCluster";

    private const string System = "actorcluster";

    private static readonly ActivitySource Source = new(Name);

    public static bool HasListeners => Source.HasListeners();

    /// <summary>The <c>traceparent</c> of the current span, for work that is stored; null if nobody traces.</summary>
    public static string? Current =>
        HasListeners && Activity.Current is { IdFormat: ActivityIdFormat.W3C } span ? span.Id : null;

    public static Activity? StartJob(
        string operation,
        string kind,
        Guid id,
        ActivityKind activityKind,
        string parent = ""
    ) =>
        Start($"{operation} {kind}", activityKind, parent)
            ?.SetTag("messaging.system", System)
            .SetTag("messaging.operation.name", operation)
            .SetTag("messaging.operation.type", operation)
            .SetTag("messaging.destination.name", kind)
            .SetTag("messaging.message.id", $"{id}");

    public static Activity? StartCall(string method, ActivityKind activityKind, string parent = "") =>
        Start(method, activityKind, parent)?.SetTag("rpc.system.name", System).SetTag("rpc.method", method);

    public static void Fail(this Activity span, string type) =>
        span.SetTag("error.type", type).SetStatus(ActivityStatusCode.Error);

    private static Activity? Start(string name, ActivityKind activityKind, string parent) =>
        Source.StartActivity(
            name,
            activityKind,
            ActivityContext.TryParse(parent, null, isRemote: true, out var context) ? context : default
        );
}
