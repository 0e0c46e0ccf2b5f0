using Microsoft.Extensions.Logging;

namespace ActorCluster.Legacy;

/// <summary>Log lines of a take-over, ids 1100 to 1109.</summary>
internal static partial class TakeOverLog
{
    [LoggerMessage(1101, LogLevel.Information, "The former engine's store is taken over: {Events:N0} of {Total:N0} events")]
    public static partial void TakesOver(this ILogger log, long events, long total);

    [LoggerMessage(1102, LogLevel.Information, "{Rooms:N0} rooms with {Events:N0} events taken over from the former engine's store in {Seconds:0.0} s; it stays as it was, and what is said from now on is not in it")]
    public static partial void TakenOver(this ILogger log, long rooms, long events, double seconds);

    [LoggerMessage(1103, LogLevel.Warning, "Left in the former engine's store: {What}. Its own engine finds them there")]
    public static partial void Left(this ILogger log, string what);

    [LoggerMessage(1104, LogLevel.Information, "{Former} of the former engine is called {Id} here")]
    public static partial void Renamed(this ILogger log, string former, string id);
}
