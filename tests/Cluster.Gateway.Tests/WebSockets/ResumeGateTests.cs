using System.Collections.Concurrent;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Gateway.Tests;

public sealed class ResumeGateTests
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(30);

    private readonly FakeTimeProvider _clock = new();
    private readonly ConcurrentQueue<TaskCompletionSource> _started = new();

    [Fact]
    public async Task A_connection_with_a_thousand_rooms_does_not_hold_up_the_next_one()
    {
        var gate = new ResumeGate(_clock);
        using var closed = new CancellationTokenSource();
        var many = gate.StartAsync(Resumes(1_000), closed.Token);
        var one = gate.StartAsync(Resumes(1), default);
        Assert.Equal(ResumeGate.ConcurrentMax, _started.Count);

        foreach (var resume in _started.Take(2).ToList())
            resume.SetResult();

        await one.WaitAsync(s_limit);
        await closed.CancelAsync();
        await many.WaitAsync(s_limit);
        Assert.Equal(ResumeGate.ConcurrentMax + 2, _started.Count);
    }

    [Fact]
    public async Task Rooms_that_do_not_answer_lose_their_places()
    {
        var starting = new ResumeGate(_clock).StartAsync(Resumes(ResumeGate.ConcurrentMax + 5), default);
        Assert.False(starting.IsCompleted);

        _clock.Advance(ResumeGate.SlotTimeout);

        await starting.WaitAsync(s_limit);
        Assert.Equal(ResumeGate.ConcurrentMax + 5, _started.Count);
    }

    private IEnumerable<Func<Task>> Resumes(int count) =>
        Enumerable.Repeat<Func<Task>>(
            () =>
            {
                var resume = new TaskCompletionSource();
                _started.Enqueue(resume);
                return resume.Task;
            },
            count
        );
}
