using System.Diagnostics;

namespace ActorCluster.Common;

/// <summary>Spans by OpenTelemetry's conventions for calls and for messaging. None names a user or a room; each is null while nobody listens.</summary>
internal static class Spans
{
    /// <summary>Of the source of spans, and of the meter.</summary>
    public const string Name = "ActorCluster";

    private const string System = "actorcluster";

    private static readonly ActivitySource Source = new(Name);

    public static bool AreWanted => Source.HasListeners();

    public static Activity? OfJob(string operation, string kind, Guid id, ActivityKind side, string parent = "") =>
        Start($"{operation} {kind}", side, parent)
            ?.SetTag("messaging.system", System)
            .SetTag("messaging.operation.name", operation)
            .SetTag("messaging.operation.type", operation)
            .SetTag("messaging.destination.name", kind)
            .SetTag("messaging.message.id", $"{id}");

    public static Activity? OfCall(string method, ActivityKind side, string parent = "") =>
        Start(method, side, parent)?.SetTag("rpc.system.name", System).SetTag("rpc.method", method);

    public static void Fail(this Activity span, string type) =>
        span.SetTag("error.type", type).SetStatus(ActivityStatusCode.Error);

    private static Activity? Start(string name, ActivityKind side, string parent) =>
        Source.StartActivity(
            name,
            side,
            ActivityContext.TryParse(parent, null, isRemote: true, out var context) ? context : default
        );
}
