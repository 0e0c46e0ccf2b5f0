using System.Threading.Channels;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Commands;

public sealed class ReadMarkWriterTests
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(30);

    private readonly FakeTimeProvider _clock = new();
    private readonly Channel<Commit> _commits = Channel.CreateUnbounded<Commit>();
    private readonly ReadMarkWriter _writer;

    public ReadMarkWriterTests() =>
        _writer = new ReadMarkWriter(
            marks =>
            {
                var commit = new Commit(marks, new TaskCompletionSource<bool>());
                _commits.Writer.TryWrite(commit);
                return commit.Result.Task;
            },
            _clock
        );

    [Fact]
    public async Task Marks_that_wait_share_a_commit_with_the_highest_of_each_user_and_room()
    {
        var first = _writer.WriteAsync(OfPage("ann", 1));
        var running = await NextAsync();
        var waiting = ((long[])[7, 9, 8])
            .SelectMany(seq => (ReadPositionUpdate[])[OfPage("ann", seq), OfPage("bob", seq + 10)])
            .Select(_writer.WriteAsync)
            .ToList();

        running.Result.SetResult(true);
        var shared = await NextAsync();

        Assert.Equal([("ann", 9L), ("bob", 19L)], shared.Marks.Select(mark => (mark.User, mark.Seq)).Order());
        Assert.True(await first);
        Assert.DoesNotContain(waiting, answer => answer.IsCompleted);
        shared.Result.SetResult(true);
        Assert.DoesNotContain(false, await Task.WhenAll(waiting));
    }

    [Fact]
    public async Task On_a_busy_node_the_marks_of_pages_gather()
    {
        await UseUpTheCreditAsync();

        var answers = Enumerable.Range(0, 200).Select(user => _writer.WriteAsync(OfPage($"user{user}", 5))).ToList();
        while (!_commits.Reader.TryPeek(out _))
        {
            _clock.Advance(ReadMarkWriter.BatchDelay);
            await Task.Yield();
        }

        Assert.Equal(200, (await CommitAsync()).Count);
        Assert.DoesNotContain(false, await Task.WhenAll(answers));
    }

    [Theory]
    [InlineData("another caller")]
    [InlineData("a pile")]
    [InlineData("a stop")]
    public async Task Gathering_ends_early_for(string cause)
    {
        await UseUpTheCreditAsync();
        var gathered = _writer.WriteAsync(OfPage("ann", 5));

        var hurried = cause switch
        {
            "another caller" => _writer.WriteAsync(new ReadPositionUpdate("bob", "raku", 6)),
            "a pile" => PileAsync(),
            _ => _writer.FlushAsync(),
        };

        Assert.Contains(await CommitAsync(), mark => mark.User == "ann");
        await Task.WhenAll(gathered, hurried).WaitAsync(s_limit);
    }

    [Fact]
    public async Task A_client_that_reads_in_a_loop_soon_has_to_wait_like_the_others()
    {
        await UseUpTheCreditAsync();
        for (var pile = 0; pile < ReadMarkWriter.BacklogFlushBurst; pile++)
        {
            var hurried = PileAsync();
            await CommitAsync();
            await hurried;
        }

        var held = PileAsync();

        await Task.Delay(100);
        Assert.False(_commits.Reader.TryPeek(out _));
        await Task.WhenAll(_writer.FlushAsync(), CommitAsync(), held);
    }

    [Fact]
    public async Task A_failed_commit_is_not_announced_and_the_next_one_is()
    {
        List<long> announced = [];
        _writer.Committed += marks => announced.AddRange(marks.Select(mark => mark.Seq));

        var failed = _writer.WriteAsync(OfPage("ann", 3));
        (await NextAsync()).Result.SetResult(false);
        Assert.False(await failed);
        var thrown = _writer.WriteAsync(OfPage("ann", 4));
        (await NextAsync()).Result.SetException(new InvalidDataException());
        await Assert.ThrowsAsync<InvalidDataException>(() => thrown);
        var stored = _writer.WriteAsync(OfPage("ann", 5));
        await CommitAsync();

        Assert.True(await stored);
        Assert.Equal([5], announced);
    }

    private ReadPositionUpdate OfPage(string user, long seq) => new(user, "raku", seq) { Origin = this };

    private Task<bool[]> PileAsync() =>
        Task.WhenAll(Enumerable.Repeat(OfPage("bob", 6), ReadMarkWriter.BacklogSize).Select(_writer.WriteAsync));

    private async Task UseUpTheCreditAsync()
    {
        for (var commit = 0; commit < ReadMarkWriter.CommitBurst; commit++)
        {
            var answer = _writer.WriteAsync(OfPage("eve", commit));
            await CommitAsync();
            await answer;
        }
    }

    private Task<Commit> NextAsync() => _commits.Reader.ReadAsync().AsTask().WaitAsync(s_limit);

    private async Task<IReadOnlyList<ReadPositionUpdate>> CommitAsync()
    {
        var commit = await NextAsync();
        commit.Result.SetResult(true);
        return commit.Marks;
    }

    private sealed record Commit(IReadOnlyList<ReadPositionUpdate> Marks, TaskCompletionSource<bool> Result);
}
