using System.Data.Common;

namespace ActorCluster.Sample.SignIn;

/// <summary>Tells the operator, who reads the log, how the first admin is made.</summary>
internal static class FirstAdmin
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    /// <summary>Nobody waits for it: the start is over by then, and the database there.</summary>
    public static void AnnounceAfterStart(WebApplication app) =>
        app.Lifetime.ApplicationStarted.Register(() => _ = Task.Run(() => AnnounceAsync(app)));

    private static async Task AnnounceAsync(WebApplication app)
    {
        var (accounts, stop) = (app.Services.GetRequiredService<Accounts>(), app.Lifetime.ApplicationStopping);
        var log = app.Services.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(FirstAdmin));
        while (!stop.IsCancellationRequested)
        {
            try
            {
                if (accounts.FirstAdminCode() is { } code)
                    log.NoAdmin("/sign-in.html", code);
                return;
            }
            catch (Exception cause) when (cause is DbException or IOException)
            {
                await Task.Delay(Pause, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The node has said that the database is away.
            }
        }
    }
}
