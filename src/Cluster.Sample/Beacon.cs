using System.Globalization;
using System.Text;
using ActorCluster.Controller;

namespace ActorCluster.Sample;

/// <summary>A controller that acts outside the store: ten times a second it adds a line with its term and its process to a file, or to a pipe that somebody reads.</summary>
/// <remarks>Off unless the setting <see cref="Key"/> names the file. It shows that work runs once: whatever becomes of nodes and networks, terms in the file never fall.</remarks>
internal sealed class Beacon(IConfiguration configuration) : IController
{
    public const string Key = "Sample:Beacon";
    private static readonly TimeSpan Every = TimeSpan.FromMilliseconds(100);

    public async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        var path = configuration[Key]!;
        var line = Encoding.ASCII.GetBytes(
            string.Create(CultureInfo.InvariantCulture, $"{term.Token} {Environment.ProcessId}\n")
        );
        using var clock = new PeriodicTimer(Every);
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
                return; // As late as can be.
            file.Write(line);
        } while (await clock.WaitForNextTickAsync(stop).ConfigureAwait(false));
    }
}
