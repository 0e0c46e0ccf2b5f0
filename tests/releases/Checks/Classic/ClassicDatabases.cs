using System.Text.Json;

namespace ActorCluster.Releases;

/// <summary>The databases of the classic engine, which a node imports when it starts on them.</summary>
/// <param name="build">Has to import them.</param>
/// <param name="folder">Where copies go.</param>
internal sealed class ClassicDatabases(Build build, string folder)
{
    private const string Commit = "d2c69cd";
    private const int PageItems = 500;

    public IEnumerable<Check> Checks() =>
        [
            new($"The SQLite file of {Commit} is imported whole", () => ImportAsync("sqlite")),
            new($"The PostgreSQL dump of {Commit} is imported whole", () => ImportAsync("postgres")),
            new($"A file of {Commit} that has lost its last commits is imported with the rest", ImportLossAsync),
        ];

    /// <summary>A name as <see cref="RawUser"/> takes it. The encoder escapes both kinds of quote.</summary>
    private static string Field(ReleasedRoom room) => $"'room':'{JsonEncodedText.Encode(room.Name)}'";

    /// <summary>A newcomer joins at the next sequence number, and reads all that came before.</summary>
    private static async Task ExpectHistoryAsync(ReleasedRoom room, RawUser newcomer)
    {
        var joined = await newcomer.DoAsync($"'cmd':'join',{Field(room)}");
        Expect.Equal(
            (room.Seq + 1, room.Members.Length + 1),
            ((long)joined["seq"]!, (int)joined["members"]!),
            $"A join of room '{room.Name}'"
        );
        foreach (var recorded in room.Items.Chunk(PageItems))
        {
            // A page of long texts may end early.
            for (var next = 0; next < recorded.Length; )
            {
                var page = await newcomer.DoAsync(
                    $"'cmd':'history',{Field(room)},'after':{recorded[next].Seq - 1},'limit':{recorded.Length - next}"
                );
                Expect.True(page["items"]!.AsArray().Count > 0, $"Room '{room.Name}' has item {recorded[next].Seq}");
                foreach (var item in page["items"]!.AsArray())
                {
                    var was = recorded[next++];
                    Expect.Equal(
                        (was.Seq, was.Kind, was.User, was.Text ?? "", was.At),
                        (
                            (long)item!["seq"]!,
                            $"{item["kind"]}",
                            $"{item["user"]}",
                            $"{item["text"]}",
                            (long)item["at"]!
                        ),
                        $"An item of room '{room.Name}'"
                    );
                }
            }
        }
    }

    /// <summary>A member who joins again is told of the first join.</summary>
    private static async Task ExpectMembersAsync(ReleasedStore released, Uri node)
    {
        var users =
            from room in released.Rooms
            from member in room.Members
            group (Room: room, member.JoinedSeq) by member.User;
        foreach (var joins in users)
        {
            using var member = await RawUser.ConnectAsync(node, joins.Key);
            foreach (var (room, seq) in joins)
            {
                var joined = await member.DoAsync($"'cmd':'join',{Field(room)}");
                Expect.Equal(seq, (long)joined["seq"]!, $"The join of {joins.Key} in room '{room.Name}'");
            }
        }
    }

    private async Task ImportLossAsync()
    {
        var data = Path.Combine(folder, $"{Commit}-loss");
        var database = await Database.NewAsync("sqlite", data);
        SqliteFile.Unpack(Path.Combine(Release.FolderOf(Commit), "loss", "cluster.db.gz"), database.Place);
        await using var node = await build.StartAsync("node1", data, database.Store);
        await build.ToolAsync("check", "--store", database.Store);
        Expect.Equal(database.Run("SELECT count(*) FROM journal"), database.Run("SELECT count(*) FROM ac_journal"));
    }

    private async Task ImportAsync(string kind)
    {
        var recorded = Path.Combine(Release.FolderOf(Commit), kind);
        var data = Path.Combine(folder, $"{Commit}-{kind}");
        var database = await Database.NewAsync(kind, data);
        if (database.IsPostgres)
            await PostgresDump.RestoreAsync(database.Place, Path.Combine(recorded, "cluster.sql.gz"));
        else
            SqliteFile.Unpack(Path.Combine(recorded, "cluster.db.gz"), database.Place);
        var released = ReleasedStore.Read(Path.Combine(recorded, "rooms.json.gz"));

        await using var node = await build.StartAsync("node1", data, database.Store);
        using (var newcomer = await RawUser.ConnectAsync(node.Address, "newcomer"))
        {
            foreach (var room in released.Rooms)
                await ExpectHistoryAsync(room, newcomer);
        }

        await ExpectMembersAsync(released, node.Address);
        await build.ToolAsync("check", "--store", database.Store);
        Expect.Equal(released.Rooms.Sum(room => room.Seq + 1), database.Run("SELECT count(*) FROM ac_journal"));
    }
}
