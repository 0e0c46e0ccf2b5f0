using System.Text.RegularExpressions;
using ActorCluster.Common;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Tests.Files.Sweep;

/// <summary>
/// Fails one operation of a command. It also keeps a disk's promise and no more: what was not flushed is lost.
/// </summary>
/// <param name="at">The number of the operation, from 0; -1 for none.</param>
/// <param name="endsProcess">
/// All later operations fail too, so nothing is cleaned up, as when the process has ended.
/// </param>
/// <param name="isPostgres">Which driver's error a statement gets.</param>
internal sealed partial class FaultInjector(int at, bool endsProcess, bool isPostgres)
{
    private readonly Lock _lock = new();
    private readonly HashSet<string> _unflushed = [];
    private bool _isOver;

    /// <summary>The operations so far.</summary>
    public List<FaultPoint> Seen { get; } = [];

    /// <summary>What operations of one kind have in common.</summary>
    public static string ShapeOf(FaultPoint point) => $"{point.Action} {Particulars().Replace(point.Subject, "")}";

    public static bool CountsATable(FaultPoint point) =>
        point.Subject.StartsWith("SELECT count(*) FROM ", StringComparison.Ordinal) && point.Subject.EndsWith('"');

    /// <summary>Runs the command, and then cuts the power.</summary>
    public async Task<T> RunAsync<T>(Func<Task<T>> command)
    {
        FaultPoints.Inject(FailureOf);
        try
        {
            return await command();
        }
        finally
        {
            lock (_lock)
            {
                _isOver = true;
                Lose(_ => true);
            }
        }
    }

    [GeneratedRegex("""[0-9a-f]{16,}|/[0-9a-f]{2}\b|\d+|"\w+"|(?<=^CREATE )(?s:.*)""")]
    private static partial Regex Particulars();

    private Exception? FailureOf(FaultPoint point)
    {
        lock (_lock)
        {
            if (_isOver)
                return null;
            var fails = at >= 0 && (endsProcess ? Seen.Count >= at : Seen.Count == at);
            Seen.Add(point);
            if (point.Action is "create" or "write" && !fails)
                _unflushed.Add(point.Subject);
            if (point.Action == "fsync" && fails)
                Lose(path => path == point.Subject);
            if (point.Action == "fsync")
                _unflushed.Remove(point.Subject);

            // A new name may reach the disk before the data does.
            if (point.Action == "rename" && !fails)
                Lose(path => path.StartsWith(point.Subject, StringComparison.Ordinal));
            return !fails ? null
                : point.Action != FaultPoints.Sql ? new IOException("An injected fault.")
                : isPostgres ? new NpgsqlException("An injected fault.")
                : new SqliteException("An injected fault.", 10);
        }
    }

    private void Lose(Func<string, bool> which)
    {
        foreach (var path in _unflushed.Where(which).Where(File.Exists))
            File.OpenHandle(path, FileMode.Truncate, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete)
                .Dispose();
    }
}
