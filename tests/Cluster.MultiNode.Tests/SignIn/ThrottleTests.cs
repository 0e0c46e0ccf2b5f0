using ActorCluster.Sample.SignIn;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>Whoever fails too often waits.</summary>
public sealed class ThrottleTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly Throttle _throttle;

    public ThrottleTests() => _throttle = new(_clock);

    [Fact]
    public void The_sixth_try_for_a_name_within_a_minute_waits_until_the_minute_is_over()
    {
        for (var i = 0; i < Throttle.NameFailuresMax; i++)
        {
            Assert.Equal(TimeSpan.Zero, _throttle.GetWait("here", "ann"));
            _throttle.RecordFailure("here", "ann");
            _clock.Advance(TimeSpan.FromSeconds(5));
        }
        Assert.Equal(TimeSpan.FromSeconds(35), _throttle.GetWait("here", "ann"));
        Assert.Equal(
            (TimeSpan.Zero, TimeSpan.Zero),
            (_throttle.GetWait("here", "bob"), _throttle.GetWait("there", "ann"))
        );
        _clock.Advance(TimeSpan.FromSeconds(35));
        Assert.Equal(TimeSpan.Zero, _throttle.GetWait("here", "ann"));
        _throttle.RecordFailure("here", "ann");
        Assert.Equal(TimeSpan.Zero, _throttle.GetWait("here", "ann"));
    }

    [Fact]
    public void Whoever_tries_one_name_after_the_other_waits_too()
    {
        for (var i = 0; i < Throttle.SourceFailuresMax; i++)
        {
            Assert.Equal(TimeSpan.Zero, _throttle.GetWait("here"));
            _throttle.RecordFailure("here", $"name {i}");
        }
        Assert.Equal(
            (Throttle.Window, Throttle.Window, TimeSpan.Zero),
            (_throttle.GetWait("here"), _throttle.GetWait("here", "ann"), _throttle.GetWait("there", "ann"))
        );
    }

    [Fact]
    public void Its_memory_is_bounded_and_the_oldest_goes_first()
    {
        foreach (var name in (string[])["first", "second"])
            for (var i = 0; i < Throttle.NameFailuresMax; i++)
                _throttle.RecordFailure("here", name);
        for (var i = 3; i < Throttle.CountsMax; i++)
            _throttle.RecordFailure($"elsewhere {i}"); // With the count of the first source, there is room for all.
        Assert.Equal(
            (Throttle.Window, Throttle.Window),
            (_throttle.GetWait("here", "first"), _throttle.GetWait("here", "second"))
        );
        _throttle.RecordFailure("one more");
        _throttle.RecordFailure("another one");
        Assert.Equal(
            (TimeSpan.Zero, Throttle.Window),
            (_throttle.GetWait("here", "first"), _throttle.GetWait("here", "second"))
        );
    }
}
