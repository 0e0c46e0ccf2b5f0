using System.Diagnostics;
using ThreadState = System.Diagnostics.ThreadState;

namespace ActorCluster.Common;

/// <summary>Gives the thread pool more threads at once while those that it has are blocked.</summary>
/// <remarks>
/// Heartbeats, renewals, timers and sockets all run on the pool, which by itself adds only one or two threads a second. A burst of blocking requests
/// would get the node downed. The pool's minimum goes back to the application's value when the burst is over.
/// </remarks>
internal static class ThreadPoolGuard
{
    public const int ThreadsMax = 1_000;

    private const int StepMin = 8;

    /// <summary>A pool below this size grows whatever the cores do: busy threads outside it hide that its few are blocked.</summary>
    private const int Small = 8;
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan CalmAfter = TimeSpan.FromSeconds(10);

    private static int s_isStarted;
    private static volatile bool s_isProbeWaiting;

    /// <summary>Starts the one guard of this process.</summary>
    public static void Start()
    {
        if (Interlocked.Exchange(ref s_isStarted, 1) == 0)
            new Thread(Watch) { IsBackground = true, Name = "pool guard" }.Start();
    }

    /// <summary>How many threads a pool needs in which work has waited for a whole look.</summary>
    /// <param name="busy">Its threads that have work.</param>
    /// <param name="runnable">Threads of the process that run, or wait for a core. More threads do not help a process that is short of CPU.</param>
    /// <param name="waiting">Work items in its queue.</param>
    /// <returns>Null if no more than it has.</returns>
    public static int? Needed(int busy, int runnable, long waiting) =>
        busy >= Small && 2 * runnable > busy
            ? null
            : (int)Math.Min(ThreadsMax, busy + Math.Min(waiting, Math.Max(busy, StepMin)));

    private static void Watch()
    {
        var raised = 0;
        var own = 0;
        var raisedAt = 0L;
        while (true)
        {
            Thread.Sleep(LookEvery);
            ThreadPool.GetMinThreads(out var minimum, out var ports);
            if (minimum != raised)
                own = minimum; // The application's, which it may change at any time.
            if (
                IsHeldUp()
                && Needed(BusyThreads(), RunnableThreads(), ThreadPool.PendingWorkItemCount) is { } needed
                && needed > minimum
            )
            {
                ThreadPool.GetMaxThreads(out var maximum, out _);
                raised = Math.Min(needed, maximum);
                raisedAt = Stopwatch.GetTimestamp();
                ThreadPool.SetMinThreads(raised, ports);
            }
            else if (minimum != own && Stopwatch.GetElapsedTime(raisedAt) > CalmAfter && BusyThreads() <= minimum / 2)
            {
                ThreadPool.SetMinThreads(own, ports);
                raised = 0;
            }
        }
    }

    /// <summary>Whether an item that was queued at the last look still waits. An idle pool is not woken.</summary>
    private static bool IsHeldUp()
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

    /// <summary>Without the guard's own thread.</summary>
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
            return 0; // Where the system does not tell, too many threads are the lesser harm.
        }
    }
}
