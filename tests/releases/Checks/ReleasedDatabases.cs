namespace ActorCluster.Releases;

/// <summary>Databases and backups that a release wrote with every feature in use, and what it answered on them.</summary>
/// <param name="build">Has to open them.</param>
/// <param name="folder">Where copies go.</param>
internal sealed class ReleasedDatabases(Build build, string folder)
{
    public IEnumerable<Check> Checks(Release release) =>
        [
            new($"The SQLite file of {release.Name} opens whole", () => OpenAsync(release, "sqlite")),
            new($"The PostgreSQL dump of {release.Name} opens whole", () => OpenAsync(release, "postgres")),
            new($"The SQLite backup of {release.Name} is restored whole into PostgreSQL", () =>
                RestoreAsync(release, "sqlite")
            ),
            new($"The PostgreSQL backup of {release.Name} is restored whole", () => RestoreAsync(release, "postgres")),
        ];

    /// <summary>The index of 0.2.1 has no names of files. Searches find them before it is replaced, and afterwards.</summary>
    private static async Task ExpectNewIndexAsync(Uri node, Database database)
    {
        using var ann = await RawUser.ConnectAsync(node, "ann");
        await Expect.UntilAsync(
            "the search index is replaced",
            async () =>
            {
                var rows = (
                    Former: database.Run("SELECT count(*) FROM ac_search_part"),
                    Present: database.Run("SELECT count(*) FROM ac_search2_segment WHERE live = 1")
                );
                var found = await ann.DoAsync("'cmd':'search','text':'plan.bin','limit':20");
                Expect.Equal(
                    "the plan",
                    string.Join(", ", found["found"]!.AsArray().Select(hit => hit!["item"]!["text"]))
                );
                return rows;
            },
            rows => rows is (0, > 0)
        );
    }

    private string NewFolder() => Directory.CreateDirectory(Path.Combine(folder, Path.GetRandomFileName())).FullName;

    private async Task OpenAsync(Release release, string kind)
    {
        var data = NewFolder();
        var database = await Database.NewAsync(kind, data);
        await database.UnpackAsync(release);
        if (release.Has030)
            await Archive.UnpackAsync(
                release.At($"{kind}.files.tar.gz"),
                Directory.CreateDirectory(Build.FilesIn(data)).FullName
            );
        await CompareAsync(release, kind, database, data);
        if (release.Is020)
            return;
        var answers = await new DatabaseAnswers(build, release, database, data).OfApplicationAsync(
            release.Read($"{kind}.issued.json")
        );
        Recorded.ExpectIn(answers, release.Read($"{kind}.application.json"));
    }

    private async Task RestoreAsync(Release release, string kind)
    {
        var backup = NewFolder();
        await Archive.UnpackAsync(release.At($"{kind}.backup.tar.gz"), backup);
        var data = NewFolder();
        var database = await Database.NewAsync("postgres", data);
        string[] files = release.Has030
            ? ["--files", "Store=folder", "--files", $"Folder={Directory.CreateDirectory(Build.FilesIn(data))}"]
            : [];
        await build.ToolAsync(["restore", backup, "--store", database.Store, .. files]);
        await CompareAsync(release, kind, database, data);
    }

    /// <param name="release">Wrote the database.</param>
    /// <param name="kind">The kind of database that it wrote.</param>
    /// <param name="database">The copy.</param>
    /// <param name="data">For the node's data.</param>
    private async Task CompareAsync(Release release, string kind, Database database, string data)
    {
        var issued = release.Is020 ? null : release.Read($"{kind}.issued.json");
        var answers = await new DatabaseAnswers(build, release, database, data).OfSampleAsync(issued, async node =>
        {
            using (var ann = await RawUser.ConnectAsync(node.Address, "ann"))
            {
                var found = await ann.DoAsync("'cmd':'search','text':'ＮＥＥＤ édit','limit':20");
                Expect.Equal(
                    "edited needle",
                    string.Join(", ", found["found"]!.AsArray().Select(hit => hit!["item"]!["text"]))
                );
                Expect.Equal(
                    1_102,
                    (long)(await ann.DoAsync("'cmd':'say','room':'会議 busy','text':'the next one'"))["seq"]!
                );
            }

            if (!release.Is020)
                await ExpectNewIndexAsync(node.Address, database);
            await build.ToolAsync(["check", "--store", database.Store, .. Build.FilesOption(data)]);
            if (!release.Is020)
                await node.StopAsync(); // The application would wait for a killed node.
        });
        Recorded.ExpectIn(
            answers,
            Recorded.Corrected(release.Read($"{kind}.answers.json.gz"), release.At("corrected.json"))
        );
    }
}
