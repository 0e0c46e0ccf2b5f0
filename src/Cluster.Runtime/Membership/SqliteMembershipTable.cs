using System.Buffers.Binary;
using System.Globalization;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Membership;

/// <summary>On SQLite a life's lock is a file beside the database, which the kernel gives up when the process ends. The pulse is a file too: writers of messages must not hold it up.</summary>
internal sealed class SqliteMembershipTable(StoreAddress store) : MembershipTable(store)
{
    /// <summary>On Windows who reads a pulse would else keep its owner from writing it.</summary>
    private const FileShare WithAll = FileShare.ReadWrite | FileShare.Delete;

    private readonly string _folder = FolderOf(store);
    private readonly WriteTurn _writers = new(store);
    private FileStream? _lock;
    private long _pulse;

    /// <summary>Where the files of the lives lie: beside the file itself, or who came by a symbolic link would find no lock of the others, and take them for dead.</summary>
    public static string FolderOf(StoreAddress store)
    {
        var file = new FileInfo(new SqliteConnectionStringBuilder(store.ConnectionString).DataSource);
        return (file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true)!).FullName + ".lives";
    }

    public static string LockOf(StoreAddress store, long life) => Path.Combine(FolderOf(store), life.ToString("x16", CultureInfo.InvariantCulture) + ".lock");

    /// <remarks>Writes at once, so that nobody else decides meanwhile.</remarks>
    protected override async Task<StoreTransaction> BeginAsync(StoreSession db)
    {
        await _writers.EnterAsync().ConfigureAwait(false);
        return await db.BeginAsync().ConfigureAwait(false);
    }

    protected override void EndTurn() => _writers.Leave();

    protected override Task HoldAsync(StoreSession db)
    {
        if (_lock is not null) return Task.CompletedTask;
        Directory.CreateDirectory(_folder);
        _lock = Take(Self!.Id, FileMode.OpenOrCreate);
        try { Take(Self.Id, FileMode.Open).Dispose(); }
        catch (IOException) { return Task.CompletedTask; }
        throw new ClusterStartException($"{_folder} is on a file system that keeps no locks, which nodes need to detect crashes. Put the file of Cluster:Store:Sqlite on a local disk.");
    }

    protected override void Release()
    {
        _writers.Dispose();
        if (_lock is null) return;
        new Remains(this, Self!.Id, _lock).Dispose();
        _lock = null;
    }

    protected override Task PulseAsync(StoreSession db)
    {
        var bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, ++_pulse);
        using var file = File.OpenHandle(PulseFileOf(Self!.Id), FileMode.OpenOrCreate, FileAccess.Write, WithAll);
        RandomAccess.Write(file, bytes, 0);
        return Task.CompletedTask;
    }

    protected override long PulseOf(long life, long stored)
    {
        try
        {
            using var file = File.OpenHandle(PulseFileOf(life), share: WithAll);
            Span<byte> bytes = stackalloc byte[sizeof(long)];
            return RandomAccess.Read(file, bytes, 0) == sizeof(long) ? BinaryPrimitives.ReadInt64LittleEndian(bytes) : -1; // Caught in the middle of a write: it lives.
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            return stored;
        }
    }

    protected override bool MayProveDeaths(StoreSession db) => true;

    protected override Task<IDisposable?> ProveDeathAsync(StoreSession db, Life life)
    {
        FileStream? taken = null;
        try { taken = Take(life.Id, FileMode.Open); }
        catch (FileNotFoundException) { } // Given back in good order.
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException) { return Task.FromResult<IDisposable?>(null); }
        return Task.FromResult<IDisposable?>(new Remains(this, life.Id, taken));
    }

    private string LockOf(long life) => LockOf(Store, life);

    private string PulseFileOf(long life) => Path.Combine(_folder, life.ToString("x16", CultureInfo.InvariantCulture) + ".pulse");

    /// <exception cref="IOException">Somebody holds it.</exception>
    private FileStream Take(long life, FileMode mode) => new(LockOf(life), mode, FileAccess.ReadWrite, FileShare.None, bufferSize: 0);

    /// <summary>The files of a life that has ended. Nobody takes a life's lock twice.</summary>
    private sealed class Remains(SqliteMembershipTable place, long life, FileStream? held) : IDisposable
    {
        public void Dispose()
        {
            held?.Dispose(); // Windows deletes no file that is open.
            try
            {
                File.Delete(place.PulseFileOf(life));
                File.Delete(place.LockOf(life));
            }
            catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
            {
                // Somebody is looking at it. One that is left locks nothing.
            }
        }
    }
}
