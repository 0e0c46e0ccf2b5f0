using System.Globalization;
using System.Text;
using ActorCluster.Controller;

namespace ActorCluster.Sample;

/// <summary>
/// A sample controller (a service that runs on one node at a time) with a side effect outside the database. Ten times a
/// second it appends a line to a file or a named pipe. The line has the fencing token and the process id. The fencing
/// token is a number that rises each time the controller is started on a node.
/// </summary>
/// <remarks>
/// The controller runs only if the setting <see cref="Key"/> names the file. It demonstrates that two nodes do not run
/// a controller at once: the tokens in the file never decrease, whichever nodes or networks fail.
/// </remarks>
internal sealed class Beacon(IConfiguration configuration) : IController
{
    public const string Key = "Sample:Beacon";
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    public async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        var path = configuration[Key]!;
        var line = Encoding.ASCII.GetBytes(
            string.Create(CultureInfo.InvariantCulture, $"{term.Token} {Environment.ProcessId}\n")
        );
        using var timer = new PeriodicTimer(Interval);
        do
        {
            using var file = new FileStream(
                path,
                FileMode.Append,
                FileAccess.Write,
                FileShare.ReadWrite,
                bufferSize: 0
            );
            if (term.IsOver)
                return; // Checked as close to the write as possible.
            file.Write(line);
        } while (await timer.WaitForNextTickAsync(stop).ConfigureAwait(false));
    }
}
