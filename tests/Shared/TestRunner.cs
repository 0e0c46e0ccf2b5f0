using System.Diagnostics;
using Xunit.Runner.InProc.SystemConsole;

namespace ActorCluster.Tests.Shared;

/// <summary>Runs the tests of a project in which one test can take more than a minute.</summary>
/// <remarks>
/// The adapter of <c>dotnet test</c> (xunit.runner.visualstudio 3.1.5) reports a crash if the process ends while the
/// last message that the adapter has read is over a minute old. It writes to the process's input once it has read them
/// all, so the process waits for that.
/// </remarks>
internal static class TestRunner
{
    private static readonly TimeSpan AdapterLimit = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(10);

    public static async Task<int> RunAsync(string[] arguments)
    {
        var began = Stopwatch.GetTimestamp();
        var code = await ConsoleRunner.Run(arguments);
        if (arguments is ["@@", _] && Stopwatch.GetElapsedTime(began) >= AdapterLimit)
            await Task.WhenAny(Task.Run(() => Console.OpenStandardInput().ReadByte()), Task.Delay(WaitLimit));
        return code;
    }
}
