using System.Diagnostics;

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// Waits for what tells nobody when it happens, with a limit whose message says what was found instead.
/// </summary>
internal static class Eventually
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    public static Task IsAsync(string what, Func<bool> holds, Func<string> found, TimeSpan? within = null) =>
        IsAsync(what, () => Task.FromResult(holds()), found, within);

    public static async Task IsAsync(string what, Func<Task<bool>> holds, Func<string> found, TimeSpan? within = null)
    {
        var since = Stopwatch.GetTimestamp();
        using var again = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (!await holds())
        {
            if (Stopwatch.GetElapsedTime(since) > (within ?? Limit))
                Assert.Fail($"Expected within {(within ?? Limit).TotalSeconds} s: {what}. Found: {found()}");
            await again.WaitForNextTickAsync();
        }
    }
}
