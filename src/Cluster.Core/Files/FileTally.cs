using ActorCluster.Diagnosis;
using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>How far work on many files has come, and which of them it had to skip. Thread-safe.</summary>
internal sealed class FileTally
{
    private readonly Lock _lock = new();
    private readonly List<string> _problems = [];
    private readonly List<string> _notes = [];
    private readonly HashSet<string> _failedStores = [];

    /// <summary>What is being done, such as "verifying the backup".</summary>
    public string Stage { get; private set; } = "starting";

    public bool HasBegun { get; private set; }

    /// <summary>How many files the stage has; 0 if it is not about files.</summary>
    public long Total { get; private set; }

    public long Files { get; private set; }

    public long Bytes { get; private set; }

    public long Skipped { get; private set; }

    /// <summary>Files that were left out because their whole store has failed. <see cref="Notes"/> has the causes.</summary>
    public long Unreached { get; private set; }

    /// <summary>Why the first few files were skipped.</summary>
    public List<string> Problems
    {
        get
        {
            lock (_lock)
                return [.. _problems];
        }
    }

    /// <summary>The first few things that the operator should know beside the <see cref="Problems"/>.</summary>
    public List<string> Notes
    {
        get
        {
            lock (_lock)
                return [.. _notes];
        }
    }

    /// <summary>Gets each problem that <see cref="Problems"/> has no room for.</summary>
    public Action<string>? FurtherProblem { get; init; }

    public void Begin(string stage, long total = 0)
    {
        HasBegun = true;
        Stage = stage;
        Total = total;
    }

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
            if (++Skipped <= Finding.ToldMax)
                _problems.Add(problem);
            else
                FurtherProblem?.Invoke(problem);
        }
    }

    /// <summary>The loss of a file that was given up does not count.</summary>
    public void Skip(StoredFile file, string problem)
    {
        if (!file.IsAccepted(problem))
            Skip(problem);
    }

    public void Note(string text)
    {
        lock (_lock)
        {
            if (_notes.Count < Finding.ToldMax && !_notes.Contains(text))
                _notes.Add(text);
        }
    }

    /// <summary>Runs work on one file, unless its store has failed before. A failure of that store does not stop the others.</summary>
    public async Task UnlessStoreFailsAsync(StoredFile file, Func<Task> work)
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
        catch (HostException cause) when (cause.FileStore == file.Store)
        {
            Note(cause.Message);
        }

        lock (_lock)
        {
            _failedStores.Add(file.Store);
            Unreached++;
        }
    }

    public void AddSkipped(FileTally other)
    {
        lock (_lock)
        {
            Skipped += other.Skipped;
            _problems.AddRange(other.Problems.Take(Finding.ToldMax - _problems.Count));
        }
    }

    /// <summary>The skipped files get another attempt.</summary>
    public void ForgetSkipped()
    {
        lock (_lock)
        {
            Skipped = 0;
            _problems.Clear();
        }
    }
}
