using System.Data.Common;
using ActorCluster.Hosting;

namespace ActorCluster.Sample.SignIn;

/// <summary>Logs the one-time code with which the operator creates the first admin.</summary>
internal static class FirstAdmin
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Logs the code in the background after the application has started, when the database is available.
    /// </summary>
    public static void AnnounceAfterStart(WebApplication app) =>
        app.Lifetime.ApplicationStarted.Register(() => _ = Task.Run(() => AnnounceAsync(app)));

    private static async Task AnnounceAsync(WebApplication app)
    {
        var accounts = app.Services.GetRequiredService<Accounts>();
        var site = app.Services.GetRequiredService<PublicAddress>().Url?.AbsoluteUri.TrimEnd('/');
        var stop = app.Lifetime.ApplicationStopping;
        var log = app.Services.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(FirstAdmin));
        while (!stop.IsCancellationRequested)
        {
            try
            {
                if (accounts.GetFirstAdminCode() is { } code)
                    log.NoAdmin($"{site}/sign-in.html", code);
                return;
            }
            catch (Exception cause) when (cause is DbException or IOException)
            {
                // The node has already logged that the database is unavailable.
                await Task.Delay(RetryDelay, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }
}
