using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;

namespace ActorCluster.Tests.Rooms;

public sealed class SqliteRoomFilesTests : RoomFilesTests
{
    public SqliteRoomFilesTests()
        : base(new TestStore()) { }
}

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresRoomFilesTests(PostgresRoomFilesTests.Server server)
    : RoomFilesTests(new TestStore(server.Postgres.Store(PostgresServer.NewSchema()))),
        IClassFixture<PostgresRoomFilesTests.Server>
{
    public sealed class Server : IDisposable
    {
        public PostgresServer Postgres { get; } = new();

        public void Dispose() => Postgres.Dispose();
    }
}

/// <summary>Files beside the rooms' journals, on both databases.</summary>
public abstract class RoomFilesTests : IDisposable
{
    private readonly TestStore _store;
    private long _command;

    private protected RoomFilesTests(TestStore store) => _store = store;

    [Fact]
    public async Task A_file_is_said_once_by_whoever_brought_it_and_goes_with_its_message()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        using var files = new RoomFiles(_store.Address);
        await Task.WhenAll(
            node.Client.JoinAsync("raku", "ann"),
            node.Client.JoinAsync("raku", "bob"),
            node.Client.JoinAsync("perl", "ann")
        );
        var (first, second) = (
            await BringAsync(files, "raku", "ann", 700_000),
            await BringAsync(files, "raku", "ann", 3)
        );
        Assert.Null(await files.FindAsync("raku", first.Id));

        Assert.Equal(RoomRefusal.NoSuchFile, (await SayAsync(node, "raku", "bob", first)).Refusal);
        Assert.Equal(RoomRefusal.NoSuchFile, (await SayAsync(node, "perl", "ann", first)).Refusal);
        Assert.Equal(
            RoomRefusal.NoSuchFile,
            (await SayAsync(node, "raku", "ann", first, new RoomFile(new string('0', 32), "", "", 0))).Refusal
        );
        var both = await Task.WhenAll(
            SayAsync(node, "raku", "ann", second, first),
            SayAsync(node, "raku", "ann", first)
        ); // One of them is first.
        Assert.Equal([RoomRefusal.None, RoomRefusal.NoSuchFile], both.Select(r => r.Refusal).Order());
        var seq = both.Max(r => r.Seq);
        var said = (SaidEvent)(await node.Host.Store.ReadAsync("raku", seq - 1, 1))!.Single().Event;
        Assert.Equal(said.Files, both[0].Seq > 0 ? [second, first] : [first]);
        Assert.Equal((first, seq), await files.FindAsync("raku", first.Id));
        Assert.Null(await files.FindAsync("perl", first.Id));
        Assert.Equal(Content(700_000), await new FileCalls(files).DownloadAsync("raku", first.Id, default));

        await node.Client.EditAsync("raku", "ann", seq, "other words");
        Assert.NotNull(await files.FindAsync("raku", first.Id));
        await node.Client.DeleteAsync("raku", "ann", seq);
        Assert.Null(await files.FindAsync("raku", first.Id));
        for (
            var since = Stopwatch.GetTimestamp();
            Count("ac_file_part") > (both[0].Seq > 0 ? 0 : 1);
            await Task.Delay(20)
        )
            Assert.True(
                Stopwatch.GetElapsedTime(since) < TimeSpan.FromSeconds(30),
                "Its content is still in the store after 30 s."
            );
        Assert.Empty(((SaidEvent)(await node.Host.Store.ReadAsync("raku", seq - 1, 1))!.Single().Event).Files);
    }

    [Fact]
    public async Task What_no_message_names_goes_after_a_day_and_what_one_names_stays_as_long_as_it()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        using var files = new RoomFiles(_store.Address);
        await node.Client.JoinAsync("raku", "ann");
        var (kept, retired, old, young) = (
            await BringAsync(files, "raku", "ann", 5),
            await BringAsync(files, "raku", "ann", 5),
            await BringAsync(files, "raku", "ann", 5),
            await BringAsync(files, "raku", "ann", 5)
        );
        var begun = new RoomFile(new string('b', 32), "half", FileType.Other, 9);
        await files.BeginAsync(begun, "raku", "ann");
        await files.Contents.AddAsync(begun.Id, new MemoryStream([1]), 1, default);
        await SayAsync(node, "raku", "ann", kept);
        var gone = await SayAsync(node, "raku", "ann", retired);
        _store.Execute(
            $"UPDATE {_store.Address.Table("ac_file")} SET at = at - {(long)TimeSpan.FromHours(25).TotalMilliseconds} WHERE id <> '{young.Id}'"
        );
        _store.Execute($"DELETE FROM {_store.Address.Table("ac_journal")} WHERE sequence_number = {gone.Seq}"); // As a retention does.
        await files.Contents.AddAsync(new string('c', 32), new MemoryStream([1]), 1, default); // Written while its file was dropped.

        Assert.Equal(RoomRefusal.NoSuchFile, (await SayAsync(node, "raku", "ann", old)).Refusal); // It may be gone at any moment.
        await files.CleanUpAsync();
        Assert.NotNull(await files.FindAsync("raku", kept.Id));
        Assert.NotNull(await files.OpenAsync(young.Id, 0, 5, default));
        Assert.Equal((2, 2), (Count("ac_file"), Count("ac_file_part")));
    }

    [Fact]
    public async Task What_is_said_behind_a_message_with_files_stays_behind_it()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        using var files = new RoomFiles(_store.Address);
        await node.Client.JoinAsync("raku", "ann");
        var file = await BringAsync(files, "raku", "ann", 5);
        var client = new ClientId(9);
        var replies = await Task.WhenAll(
            Enumerable
                .Range(1, 5)
                .Select(i =>
                    node.Host.ExecuteAsync(
                        "raku",
                        new SayCommand("ann", $"{i}") { Files = i == 2 ? [file.Id] : [] },
                        new CommandId(client, i),
                        i - 1
                    )
                )
        );
        Assert.Equal([2, 3, 4, 5, 6], replies.Select(r => r.Seq));
        Assert.Equal(
            replies[1],
            await node.Host.ExecuteAsync(
                "raku",
                new SayCommand("ann", "2") { Files = [file.Id] },
                new CommandId(client, 2),
                1
            )
        ); // A repeat finds no file any more, and the first answer.
    }

    [Fact]
    public async Task Nobody_has_any_number_of_files_that_no_message_names()
    {
        using var files = new RoomFiles(_store.Address);
        for (var i = 0; i < RoomFiles.UnattachedMax; i++)
            Assert.True(await files.BeginAsync(New(1), "raku", "ann"));
        Assert.False(await files.BeginAsync(New(1), "perl", "ann"));
        Assert.True(await files.BeginAsync(New(1), "raku", "bob"));
    }

    public void Dispose() => _store.Dispose();

    private static RoomFile New(int bytes) => new(Guid.NewGuid().ToString("N"), "plan é.txt", FileType.Other, bytes);

    private static byte[] Content(int bytes) => [.. Enumerable.Range(0, bytes).Select(i => (byte)(i * 7))];

    private static async Task<RoomFile> BringAsync(RoomFiles files, string room, string user, int bytes)
    {
        var file = New(bytes);
        Assert.True(await files.BeginAsync(file, room, user));
        await files.WriteAsync(file, new MemoryStream(Content(bytes)), default);
        return file;
    }

    private int Count(string table) =>
        Convert.ToInt32(_store.Execute($"SELECT count(*) FROM {_store.Address.Table(table)}"), null);

    private Task<RoomReply> SayAsync(RoomNode node, string room, string user, params IReadOnlyList<RoomFile> files) =>
        node.Host.ExecuteAsync(
            room,
            new SayCommand(user, "") { Files = [.. files.Select(f => f.Id)] },
            new CommandId(new ClientId(7), Interlocked.Increment(ref _command)),
            IRoomHost.Unordered
        );
}
