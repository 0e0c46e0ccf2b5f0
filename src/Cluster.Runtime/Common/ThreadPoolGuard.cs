using System.Diagnostics;
using ThreadState = System.Diagnostics.ThreadState;

namespace ActorCluster.Common;

/// <summary>Prevents thread pool starvation by raising the pool's minimum size while its threads are blocked.</summary>
/// <remarks>
/// Heartbeats, renewals, timers and sockets all run on the pool, which by itself adds only one or two threads a second.
/// So a burst of requests that block their threads would delay the heartbeats, and the other nodes would down this
/// node. The pool's minimum goes back to the application's value when the burst is over.
/// </remarks>
internal static class ThreadPoolGuard
{
    /// <summary>The guard never raises the pool's minimum above this number of threads.</summary>
    public const int ThreadsMax = 1_000;

    /// <summary>One check may double the number of busy threads, or add this many if that is more.</summary>
    private const int GrowthMin = 8;

    /// <summary>
    /// A pool with fewer busy threads than this grows even if the process looks CPU-bound. With so few pool threads, a
    /// few runnable threads outside the pool are enough to make the process look CPU-bound, although the pool's own
    /// threads are blocked.
    /// </summary>
    private const int SmallPoolSize = 8;
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RestoreMinimumAfter = TimeSpan.FromSeconds(10);

    private static int s_isStarted;
    private static volatile bool s_isProbeWaiting;

    /// <summary>Starts the one guard of this process.</summary>
    public static void Start()
    {
        if (Interlocked.Exchange(ref s_isStarted, 1) == 0)
            new Thread(Watch) { IsBackground = true, Name = "pool guard" }.Start();
    }

    /// <summary>Returns how many threads a pool needs in which work has waited for a whole check interval.</summary>
    /// <param name="busy">The number of pool threads that have work.</param>
    /// <param name="runnable">
    /// The number of the process's threads that run or wait for a core. More threads do not help a process that is
    /// short of CPU.
    /// </param>
    /// <param name="waiting">The number of queued work items.</param>
    /// <returns>Null if more threads would not help.</returns>
    public static int? ThreadsNeeded(int busy, int runnable, long waiting)
    {
        var isCpuBound = busy >= SmallPoolSize && 2 * runnable > busy;
        if (isCpuBound)
            return null;
        var growth = Math.Min(waiting, Math.Max(busy, GrowthMin));
        return (int)Math.Min(ThreadsMax, busy + growth);
    }

    private static void Watch()
    {
        var raisedMinimum = 0;
        var applicationMinimum = 0;
        var raisedAt = 0L;
        while (true)
        {
            Thread.Sleep(CheckInterval);
            ThreadPool.GetMinThreads(out var minimum, out var ioMinimum);
            if (minimum != raisedMinimum)
                applicationMinimum = minimum; // The application may change its minimum at any time.
            if (
                IsStarved()
                && ThreadsNeeded(BusyThreads(), RunnableThreads(), ThreadPool.PendingWorkItemCount) is { } needed
                && needed > minimum
            )
            {
                ThreadPool.GetMaxThreads(out var maximum, out _);
                raisedMinimum = Math.Min(needed, maximum);
                raisedAt = Stopwatch.GetTimestamp();
                ThreadPool.SetMinThreads(raisedMinimum, ioMinimum);
            }
            else if (
                minimum != applicationMinimum
                && Stopwatch.GetElapsedTime(raisedAt) > RestoreMinimumAfter
                && BusyThreads() <= minimum / 2
            )
            {
                ThreadPool.SetMinThreads(applicationMinimum, ioMinimum);
                raisedMinimum = 0;
            }
        }
    }

    /// <summary>
    /// Whether the probe, a trivial work item that an earlier check has queued, has still not run. If no probe is
    /// waiting, this method queues one, except to an idle pool, which the probe would wake needlessly.
    /// </summary>
    private static bool IsStarved()
    {
        if (s_isProbeWaiting)
            return true;
        if (ThreadPool.PendingWorkItemCount == 0)
            return false;
        s_isProbeWaiting = true;
        ThreadPool.UnsafeQueueUserWorkItem(static _ => s_isProbeWaiting = false, 0, preferLocal: false);
        return false;
    }

    private static int BusyThreads()
    {
        ThreadPool.GetMaxThreads(out var maximum, out _);
        ThreadPool.GetAvailableThreads(out var available, out _);
        return maximum - available;
    }

    /// <summary>Counts the process's threads that run or wait for a core, except for the guard's own.</summary>
    private static int RunnableThreads()
    {
        try
        {
            using var process = Process.GetCurrentProcess();
            return process
                    .Threads.Cast<ProcessThread>()
                    .Count(thread => thread.ThreadState is ThreadState.Running or ThreadState.Ready) - 1;
        }
        catch (Exception cause)
            when (cause
                    is System.ComponentModel.Win32Exception
                        or InvalidOperationException
                        or NotSupportedException
                        or IOException
            )
        {
            // Without thread states, assume that the process is not CPU-bound. Too many threads do less harm than a
            // starved pool.
            return 0;
        }
    }
}
