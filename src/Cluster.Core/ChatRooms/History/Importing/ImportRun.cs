using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Storage;
using ActorCluster.UserData;
using Google.Protobuf;

namespace ActorCluster.History;

/// <summary>One pass over an archive: either a dry run, or the import itself. Not thread-safe.</summary>
internal sealed class ImportRun
{
    private const int NamesPerCommit = 200;
    private const int RoomsPerCommit = 50;

    /// <summary>
    /// Shorter than an erasure takes, so that no batch is committed after the erasure has passed its rows.
    /// </summary>
    private static readonly TimeSpan s_readErasedEvery = TimeSpan.FromMilliseconds(200);

    private readonly ArchiveFolder _folder;
    private readonly StoreReader _reader;
    private readonly RoomReplay _replay;
    private readonly List<(string User, string Name)> _names = [];
    private readonly UserMapping _users;
    private readonly ImportCommits _commits;

    /// <summary>The room that is being read, and the small ones before it, which will share their commits.</summary>
    private readonly List<RoomImport> _unfinished = [];
    private Stopwatch? _sinceErased;

    /// <summary>Whether a room of the source was imported before.</summary>
    private bool _continuesEarlier;

    private ImportRun(
        HistorySite site,
        ArchiveFolder folder,
        HistoryImportOptions options,
        Func<string, IEnumerable<string>>? earlierIdsOf
    )
    {
        _folder = folder;
        Journal = site.Journal;
        Options = options;
        _reader = new(Journal.Store, connectionsMax: 1);
        _replay = new(Journal.Store, _reader);
        Imports = new(Journal.Store, _reader) { IsMissing = site.LacksImportTable };
        _commits = new(site, Pace);
        Writer = options.IsDryRun ? null : new(site, Imports, folder, _commits);
        Limits = new(site.Retention, site.Now, options.SkipsExpired);
        Tally = new(options.Progress, options.IsDryRun);
        _users = new(options.Users, Tally, earlierIdsOf) { MergesUsers = options.MergesUsers };
    }

    public RoomJournal Journal { get; }

    public HistoryImportOptions Options { get; }

    public ImportTable Imports { get; }

    /// <summary>Null in a dry run.</summary>
    public ImportWriter? Writer { get; }

    public ImportPace Pace { get; } = new();

    public ImportLimits Limits { get; }

    public HistoryTally Tally { get; }

    /// <summary>Checks a whole source and then imports it, so that an invalid one changes nothing.</summary>
    /// <param name="site">The database.</param>
    /// <param name="path">The folder or ZIP file.</param>
    /// <param name="read">Reads its records. It is called for each pass.</param>
    /// <param name="options">The options.</param>
    /// <param name="cancel">Stops the import after the current batch.</param>
    /// <exception cref="HistoryException">The source was rejected.</exception>
    public static async Task<HistoryReport> ImportAsync(
        HistorySite site,
        string path,
        Func<ArchiveFolder, IEnumerable<ArchiveRecord>> read,
        HistoryImportOptions options,
        CancellationToken cancel
    )
    {
        using var folder = new ArchiveFolder(path);
        var mapped = new MappedUsers(site.Journal.Store, new(site.Journal.Store, connectionsMax: 1));
        var earlierIdsOf = site.LacksImportTable ? null : await mapped.ReadAsync().ConfigureAwait(false);
        var check = new ImportRun(site, folder, options with { IsDryRun = true }, earlierIdsOf);
        var report = await check.PassAsync(read(folder), site.Now, cancel).ConfigureAwait(false);
        string?[] possible =
        [
            report.Files > 0 ? await check.FileStoreFaultAsync().ConfigureAwait(false) : null,
            check._continuesEarlier ? check._users.ConflictWithEarlier(check.Limits.Erased) : null,
            check._users.DoubtOnIds(site.Accounts),
            options.TrustsAddresses ? null : check._users.DoubtOnAddresses(options.Names),
        ];
        List<string> obstacles = [.. possible.OfType<string>()];
        if (options.IsDryRun)
            return report with
            {
                Notes = [.. check._users.Describe(options.Names), .. report.Notes, .. obstacles],
                NeedsAttention = report.NeedsAttention || obstacles.Count > 0,
            };
        if (obstacles is [var obstacle, ..])
            throw new HistoryException($"Nothing was imported. {obstacle}");
        if (
            !options.SkipsExpired
            && (check.Tally.NoteOn(check.Limits.Expired) ?? check.Tally.NoteOn(check.Limits.TooLong)) is { } note
        )
            throw new HistoryException($"Nothing was imported, because history would be lost. {note}");
        var run = new ImportRun(site, folder, options, earlierIdsOf);
        var late = check._continuesEarlier ? check._users.NewlyMapped : [];
        var rows = late.Select(user => FormerIds.Add(site.Journal.Store, user.Key, user.Value))
            .Concat(check._users.Mapped.Select(user => mapped.Add(user.Key, user.Value)));
        foreach (var some in rows.Chunk(NamesPerCommit))
            await run.Writer!.WriteAsync(some, cancel).ConfigureAwait(false);
        return await run.PassAsync(read(folder), site.Now, cancel).ConfigureAwait(false);
    }

    public async Task BeforeBatchAsync(CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        Tally.ReportIfDue();
        if (_sinceErased?.Elapsed < s_readErasedEvery)
            return;
        _sinceErased = Stopwatch.StartNew();
        Limits.Erased.UnionWith(await new ErasureTable(Journal.Store).UsersAsync(_reader).ConfigureAwait(false));
    }

    public async Task LoadAsync(TargetRoom room)
    {
        try
        {
            await room.LoadAsync(_replay, Imports).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is InvalidDataException or InvalidProtocolBufferException)
        {
            throw room.Wanted.Place.Error($"the room exists here, and cannot be read: {cause.Message}", cause);
        }
    }

    /// <summary>Returns why files cannot be stored; null if they can.</summary>
    private async Task<string?> FileStoreFaultAsync()
    {
        try
        {
            if (Journal.Files.Contents.Stores.Preferred is GuardedFileStore external)
                await external.ProbeAsync().ConfigureAwait(false);
            return null;
        }
        catch (CallFailedException cause) when (cause.FileStore is not null)
        {
            return cause.Message;
        }
    }

    private async Task<HistoryReport> PassAsync(
        IEnumerable<ArchiveRecord> records,
        DateTimeOffset now,
        CancellationToken cancel
    )
    {
        var check = new ArchiveCheck(_folder, _users, Options.RoomPrefix, now);
        RoomImport? room = null;
        foreach (var record in records)
        {
            switch (record)
            {
                case ArchiveEntry entry when room is not null:
                    await room.AddAsync(check.Check(entry), cancel).ConfigureAwait(false);
                    _users.CountAuthor(entry);
                    break;
                case ArchiveRoom next:
                    if (
                        Writer is null
                        || _unfinished.Count == RoomsPerCommit
                        || _unfinished.Sum(one => one.Size) >= Pace.EventsMax
                    )
                        await FinishRoomsAsync(cancel).ConfigureAwait(false);
                    await WriteNamesAsync(cancel).ConfigureAwait(false);
                    _unfinished.Add(room = await OpenAsync(check.Check(next), cancel).ConfigureAwait(false));
                    _users.NoteMembers(next);
                    break;
                case ArchiveUser user:
                    var id = _users.IdOf(user.User, user.Place, user.Aliases);
                    user.NameHere = Options.Names.GetValueOrDefault(id);
                    _names.Add((id, DisplayNames.Clean(user.NameHere ?? user.Name ?? "")));
                    if (_names.Count == NamesPerCommit)
                        await WriteNamesAsync(cancel).ConfigureAwait(false);
                    break;
                case LeftOut leftOut:
                    Tally.Skip(leftOut.Reason, leftOut.Place);
                    break;
                default:
                    throw record.Place.Error("an entry must follow the line of its room.");
            }
        }

        await FinishRoomsAsync(cancel).ConfigureAwait(false);
        await WriteNamesAsync(cancel).ConfigureAwait(false);
        _users.Finish(Options.Heading);
        return Tally.ToReport();
    }

    private async Task FinishRoomsAsync(CancellationToken cancel)
    {
        await _commits
            .RunTogetherAsync(_unfinished.Select<RoomImport, Func<Task>>(room => () => room.FinishAsync(cancel)))
            .ConfigureAwait(false);
        _unfinished.Clear();
    }

    private async Task<RoomImport> OpenAsync((string Key, ArchiveRoom Room) given, CancellationToken cancel)
    {
        var (key, wanted) = given;
        var kind = RoomKey.KindOf(key);
        List<TargetRoom> replaced = [];

        // A room continues where it was imported, even if its original was renamed or this run has a prefix.
        foreach (var source in new[] { wanted.Source, wanted.PlainSource }.OfType<string>().Distinct())
        {
            var earlier = await Imports.RoomsOfAsync(source).ConfigureAwait(false);
            _continuesEarlier |= earlier.Count > 0;
            if (kind == RoomKind.Direct)
            {
                if (earlier.Count > 0 && !earlier.Contains(key))
                    wanted = wanted with { Losses = [.. wanted.Losses, Reason.OtherUsers] };
                replaced =
                [
                    .. earlier.Except([key]).Select(other => new TargetRoom(other, wanted with { Source = source })),
                ];
                foreach (var other in replaced)
                    await WithdrawAsync(other, key, cancel).ConfigureAwait(false);
                break;
            }

            if (earlier.Find(room => RoomKey.KindOf(room) == kind) is not { } found)
            {
                if (earlier.Count > 0)
                    wanted = wanted with { Losses = [.. wanted.Losses.Union([Reason.OtherKind])] };
                continue;
            }

            wanted = wanted with
            {
                Source = source,
                Losses = found == key ? wanted.Losses : [.. wanted.Losses, Reason.KeptName],
            };
            key = found;
            break;
        }

        var room = new TargetRoom(key, wanted);
        await LoadAsync(room).ConfigureAwait(false);
        if (room.Past.LastImportedSeq > 0)
            room.KeepOut(_users.SuccessorsOf);
        return new RoomImport(this, room) { Replaced = replaced };
    }

    /// <summary>Takes a conversation from the accounts to which an earlier mapping gave it, and this one does not.</summary>
    private async Task WithdrawAsync(TargetRoom earlier, string key, CancellationToken cancel)
    {
        foreach (var user in RoomKey.UsersOf(earlier.Key).Except(RoomKey.UsersOf(key)).Where(_users.WasMappedTo))
        {
            await LoadAsync(earlier).ConfigureAwait(false);
            await new RoomImport(this, earlier).WithdrawFromAsync(user, cancel).ConfigureAwait(false);
        }
    }

    private async Task WriteNamesAsync(CancellationToken cancel)
    {
        await BeforeBatchAsync(cancel).ConfigureAwait(false);
        _names.RemoveAll(named =>
            named.Name.Length == 0 || named.Name == named.User || Limits.Erased.Contains(named.User)
        );
        if (_names.Count > 0 && Writer is not null)
            await Writer
                .WriteAsync(_names.ConvertAll(named => Journal.Names.Add(named.User, named.Name)), cancel)
                .ConfigureAwait(false);
        _names.Clear();
    }
}
