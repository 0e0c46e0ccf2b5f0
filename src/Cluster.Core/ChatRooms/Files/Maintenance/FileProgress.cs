using ActorCluster.Diagnosis;
using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>
/// Tracks the progress of an operation on many files, and the files that it had to skip. Thread-safe.
/// </summary>
internal sealed class FileProgress
{
    private readonly Lock _lock = new();
    private readonly List<string> _problems = [];
    private readonly List<string> _notes = [];
    private readonly HashSet<string> _failedStores = [];

    /// <summary>The current stage, such as "verifying the backup".</summary>
    public string Stage { get; private set; } = "starting";

    public bool HasBegun { get; private set; }

    /// <summary>The number of files in the current stage, or 0 if the stage does not process files.</summary>
    public long Total { get; private set; }

    /// <summary>The number of files that have been processed, in all stages.</summary>
    public long Files { get; private set; }

    /// <summary>The total size of the processed files.</summary>
    public long Bytes { get; private set; }

    /// <summary>The number of files that were left out because of a problem with that one file.</summary>
    public long Skipped { get; private set; }

    /// <summary>
    /// The number of files that were left out because their whole store failed. <see cref="Notes"/> has the causes.
    /// </summary>
    public long Unreached { get; private set; }

    /// <summary>The reasons why the first few files were skipped.</summary>
    public List<string> Problems
    {
        get
        {
            lock (_lock)
                return [.. _problems];
        }
    }

    /// <summary>The first few notes for the operator, in addition to the <see cref="Problems"/>.</summary>
    public List<string> Notes
    {
        get
        {
            lock (_lock)
                return [.. _notes];
        }
    }

    /// <summary>Called with each problem that does not fit into <see cref="Problems"/>.</summary>
    public Action<string>? FurtherProblem { get; init; }

    public void Begin(string stage, long total = 0)
    {
        HasBegun = true;
        Stage = stage;
        Total = total;
    }

    /// <summary>Counts one processed file of the given size.</summary>
    public void Count(long bytes)
    {
        lock (_lock)
        {
            Files++;
            Bytes += bytes;
        }
    }

    public void Skip(string problem)
    {
        lock (_lock)
        {
            if (++Skipped <= Finding.ReportedMax)
                _problems.Add(problem);
            else
                FurtherProblem?.Invoke(problem);
        }
    }

    /// <summary>Counts a skipped file, unless the problem is a loss that the operator has accepted.</summary>
    public void Skip(StoredFile file, CopyFault fault)
    {
        if (!file.IsAccepted(fault))
            Skip(fault.Text);
    }

    public void Note(string text)
    {
        lock (_lock)
        {
            if (_notes.Count < Finding.ReportedMax && !_notes.Contains(text))
                _notes.Add(text);
        }
    }

    /// <summary>
    /// Runs work on one file, unless the file's store has already failed. If that store fails, the file counts as
    /// <see cref="Unreached"/>, and work on other stores continues.
    /// </summary>
    public async Task RunIfStoreWorksAsync(StoredFile file, Func<Task> work)
    {
        try
        {
            bool hasFailed;
            lock (_lock)
                hasFailed = _failedStores.Contains(file.Store);
            if (!hasFailed)
            {
                await work().ConfigureAwait(false);
                return;
            }
        }
        catch (CallFailedException cause) when (cause.FileStore == file.Store)
        {
            Note(cause.Message);
        }

        lock (_lock)
        {
            _failedStores.Add(file.Store);
            Unreached++;
        }
    }

    public void AddSkipped(FileProgress other)
    {
        lock (_lock)
        {
            Skipped += other.Skipped;
            _problems.AddRange(other.Problems.Take(Finding.ReportedMax - _problems.Count));
        }
    }

    /// <summary>Resets the skipped files before they are attempted again.</summary>
    public void ForgetSkipped()
    {
        lock (_lock)
        {
            Skipped = 0;
            _problems.Clear();
        }
    }
}
