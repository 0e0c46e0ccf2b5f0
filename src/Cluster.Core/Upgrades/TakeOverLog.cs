using Microsoft.Extensions.Logging;

namespace ActorCluster.Upgrades;

/// <summary>The log messages of <see cref="TakeOver"/>, with the ids 1100 to 1109.</summary>
internal static partial class TakeOverLog
{
    [LoggerMessage(
        1101,
        LogLevel.Information,
        "Migrating the classic engine's database: {Events:N0} of {Total:N0} events",
        EventName = "TakesOver"
    )]
    public static partial void MigrationProgress(this ILogger log, long events, long total);

    [LoggerMessage(
        1102,
        LogLevel.Information,
        "{Rooms:N0} rooms with {Events:N0} events migrated from the classic engine's database in {Seconds:0.0} s; "
            + "the classic engine's tables keep their messages, but new messages are not written to them",
        EventName = "TakenOver"
    )]
    public static partial void MigrationCompleted(this ILogger log, long rooms, long events, double seconds);

    [LoggerMessage(
        1103,
        LogLevel.Warning,
        "Left in the classic engine's database: {What}. The classic engine can still read them there",
        EventName = "Left"
    )]
    public static partial void DataNotMigrated(this ILogger log, string what);

    [LoggerMessage(1104, LogLevel.Information, "The classic engine's entity {Former} was migrated under the name {Id}")]
    public static partial void Renamed(this ILogger log, string former, string id);
}
