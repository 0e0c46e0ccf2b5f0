using System.CommandLine;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Cli.History;
using ActorCluster.Files;
using ActorCluster.History;
using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>The verbs <c>history export</c> and <c>history import</c>, which work on the database itself.</summary>
internal static class HistoryVerb
{
    private static readonly Argument<string> s_folder = new("folder") { Description = "A new or empty folder." };
    private static readonly Argument<string> s_path = new("path") { Description = "A folder or a ZIP file." };

    private static readonly Option<string> s_prefix = new("--prefix")
    {
        Description = "Only rooms whose names or ids begin with this, and conversations in which both users' ids do.",
    };

    private static readonly Option<string> s_format = new("--format")
    {
        Description = "slack, or acs for Azure Communication Services. Default: an archive of history export.",
    };

    private static readonly Option<string> s_users = new("--users")
    {
        Description =
            "A CSV file with two columns: a user's id, e-mail address or name in the source, and their id here.",
    };

    private static readonly Option<string> s_encoding = new(UserCsv.EncodingFlag)
    {
        Description = "The encoding of that file, such as windows-1252 or shift_jis. Default: UTF-8.",
    };

    private static readonly Option<bool> s_mergeUsers = new("--merge-users")
    {
        Description = "Accepts that the file gives several of the source's users one id.",
    };

    private static readonly Option<bool> s_trustAddresses = new("--trust-addresses")
    {
        Description = "Accepts that users whom the file names by an email address get private history.",
    };

    private static readonly Option<bool> s_dryRun = new("--dry-run")
    {
        Description = "Changes nothing, and reports what would happen.",
    };
    private static readonly Option<string> s_roomPrefix = new("--room-prefix")
    {
        Description = "Put before each room's name.",
    };

    private static readonly Option<bool> s_append = new("--append")
    {
        Description =
            "Adds history to the end of rooms that exist, whose members can then read it. Otherwise they are left out.",
    };

    private static readonly Option<bool> s_skipExpired = new("--skip-expired")
    {
        Description = "Accepts the loss of what exceeds Cluster:Retention. A later import cannot add it.",
    };

    public static Command Create() =>
        new("history", "Moves rooms and conversations out and in, whether or not nodes are running.")
        {
            WithAction(
                new("export", "Writes rooms with their members, messages and files into an archive.")
                {
                    s_folder,
                    s_prefix,
                },
                ExportAsync
            ),
            WithAction(
                new("import", "Adds an archive or another product's export. A further run adds only what is new.")
                {
                    s_path,
                    s_format,
                    s_users,
                    s_encoding,
                    s_mergeUsers,
                    s_trustAddresses,
                    s_dryRun,
                    s_roomPrefix,
                    s_append,
                    s_skipExpired,
                },
                ImportAsync
            ),
        };

    private static Command WithAction(Command verb, Func<ParseResult, ToolSite, Task<HistoryReport>> run)
    {
        verb.Add(StoreOption.Store);
        verb.Add(FileOption.Settings);
        verb.SetAction(
            async (parseResult, _) =>
            {
                var store = StoreOption.GetAddress(parseResult);
                using var connections = store.Postgres;
                try
                {
                    var report = await run(parseResult, await ToolSite.ReadAsync(store).ConfigureAwait(false))
                        .ConfigureAwait(false);
                    if (
                        !report.IsDryRun
                        && await ToolAudit.WriteAsync(parseResult, $"history {verb.Name}").ConfigureAwait(false)
                            is { } reason
                    )
                        await FileVerbSupport
                            .NoteAsync(parseResult, $"not in the audit log: {reason}")
                            .ConfigureAwait(false);
                    Show(parseResult, report, report.IsDryRun ? "would import" : $"{verb.Name}ed");
                    return report.NeedsAttention ? 1 : 0;
                }
                catch (Exception cause)
                    when (cause is HistoryException
                        || ArchiveFolder.IsReadError(cause)
                        || StoreUnavailableException.IsCause(cause)
                    )
                {
                    throw new RejectionException(cause.Message, cause);
                }
                finally
                {
                    store.SqliteLookups.Release();
                }
            }
        );
        return verb;
    }

    private static async Task<HistoryReport> ExportAsync(ParseResult parseResult, ToolSite site)
    {
        RequireCurrentTables(site);
        using var journal = site.Open(parseResult).Journal;
        var folder = parseResult.GetRequiredValue(s_folder);
        return await RunAsync(parseResult, "Run it again.", (progress, cancel) =>
                new HistoryExport(
                    journal,
                    folder,
                    new() { Prefix = parseResult.GetValue(s_prefix) ?? "", Progress = progress }
                ).RunAsync(cancel)
            )
            .ConfigureAwait(false);
    }

    private static async Task<HistoryReport> ImportAsync(ParseResult parseResult, ToolSite site)
    {
        Func<ArchiveFolder, IEnumerable<ArchiveRecord>> read = parseResult
            .GetValue(s_format)
            ?.Trim()
            .ToLowerInvariant() switch
        {
            null => ArchiveReader.Read,
            "slack" => SlackExport.Read,
            "acs" => AcsThread.ReadAll,
            var other => throw new RejectionException(
                $"--format is '{other}'; give slack or acs, or omit it for an archive."
            ),
        };
        var users = parseResult.GetValue(s_users) is { } csv
            ? UserCsv.Read(csv, parseResult.GetValue(s_encoding))
            : new([], []);
        var options = new HistoryImportOptions
        {
            IsDryRun = parseResult.GetValue(s_dryRun),
            Users = users.Ids,
            Names = users.Names,
            Heading = users.Heading,
            MergesUsers = parseResult.GetValue(s_mergeUsers),
            TrustsAddresses = parseResult.GetValue(s_trustAddresses),
            RoomPrefix = parseResult.GetValue(s_roomPrefix) ?? "",
            Appends = parseResult.GetValue(s_append),
            SkipsExpired = parseResult.GetValue(s_skipExpired),
        };
        var path = parseResult.GetRequiredValue(s_path);
        if (site.IsNew)
            await FileVerbSupport
                .NoteAsync(parseResult, $"{StoreLocation.Describe(site.Store)} is a new database.")
                .ConfigureAwait(false);
        if (users.Ids.Count == 0 && parseResult.GetValue(s_format) is not null)
            await FileVerbSupport
                .NoteAsync(
                    parseResult,
                    "without --users, everybody keeps the source's id, and no account gets history."
                )
                .ConfigureAwait(false);
        if (options.IsDryRun && site.IsNew)
            return await OnEmptyDatabaseAsync(site, empty => ImportAsync(parseResult, empty, path, read, options))
                .ConfigureAwait(false);
        if (options.IsDryRun)
            RequireCurrentTables(site);
        else
            await site.PrepareAsync().ConfigureAwait(false);
        return await ImportAsync(parseResult, site, path, read, options).ConfigureAwait(false);
    }

    private static async Task<HistoryReport> ImportAsync(
        ParseResult parseResult,
        ToolSite site,
        string path,
        Func<ArchiveFolder, IEnumerable<ArchiveRecord>> read,
        HistoryImportOptions options
    )
    {
        var opened = site.Open(parseResult) with
        {
            LacksImportTable = options.IsDryRun && !site.Tables.Contains(MappedUsers.Name),
        };
        using var journal = opened.Journal;
        using var writer = options.IsDryRun ? null : opened.Writer.Writer;
        return await RunAsync(parseResult, FileVerbSupport.ResumeAdvice, (progress, cancel) =>
                ImportRun.ImportAsync(opened, path, read, options with { Progress = progress }, cancel)
            )
            .ConfigureAwait(false);
    }

    /// <summary>A dry run must not create the database, so it asks one that is just as empty.</summary>
    private static async Task<HistoryReport> OnEmptyDatabaseAsync(
        ToolSite site,
        Func<ToolSite, Task<HistoryReport>> run
    )
    {
        var folder = Directory.CreateTempSubdirectory("actorcluster-").FullName;
        var empty = site with
        {
            Store = StoreLocation.Resolve(new StoreOptions { Sqlite = Path.Combine(folder, "empty.db") }),
        };
        try
        {
            await empty.PrepareAsync().ConfigureAwait(false);
            return await run(empty).ConfigureAwait(false);
        }
        finally
        {
            empty.Store.SqliteLookups.Release();
            Microsoft.Data.Sqlite.SqliteConnection.ClearAllPools();
            Disk.DeleteFolder(folder);
        }
    }

    private static void RequireCurrentTables(ToolSite site)
    {
        if (!site.Tables.Contains(RoomStarts.Name))
            throw new RejectionException(
                $"no node of this version with ActorCluster.Core has used {StoreLocation.Describe(site.Store)}."
            );
    }

    private static async Task<HistoryReport> RunAsync(
        ParseResult parseResult,
        string nextStep,
        Func<IProgress<HistoryReport>, CancellationToken, Task<HistoryReport>> run
    )
    {
        var stage = new FileProgress();
        var verb = parseResult.CommandResult.Command.Name;
        var progress = new Progress<HistoryReport>(soFar =>
            stage.Begin(
                $"{(soFar.IsDryRun ? "check" : verb)}ing: {Output.Count(soFar.Rooms, "room")}, "
                    + $"{Output.Count(soFar.Messages, "message")}, {soFar.Skipped.Values.Sum():N0} left out"
            )
        );
        HistoryReport? report = null;
        await new LongOperation(parseResult, stage, nextStep)
            .RunAsync(async cancel => report = await run(progress, cancel).ConfigureAwait(false))
            .ConfigureAwait(false);
        return report!;
    }

    private static void Show(ParseResult parseResult, HistoryReport report, string label) =>
        Output
            .For(parseResult)
            .Show(
                JsonSerializer
                    .SerializeToNode(
                        report,
                        new JsonSerializerOptions(ArchiveJson.Options) { DefaultIgnoreCondition = default }
                    )!
                    .AsObject(),
                printer =>
                {
                    foreach (var note in report.Notes)
                        printer.Line(note);
                    printer.Line(
                        $"{label}: {Output.Count(report.Rooms, "room")}, {Output.Count(report.Messages, "message")} "
                            + $"({report.Replies:N0} in threads), {Output.Count(report.Reactions, "reaction")}, "
                            + Output.Count(report.Files, "file")
                    );
                }
            );
}
