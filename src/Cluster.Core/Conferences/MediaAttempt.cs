using ActorCluster.Media;

namespace ActorCluster.Conferences;

internal static class MediaAttempt
{
    /// <summary>For a call whose subject may be gone already, or that the next request repairs. False if it has failed.</summary>
    public static async Task<bool> TryAsync(Func<Task> call)
    {
        try
        {
            await call().ConfigureAwait(false);
            return true;
        }
        catch (MediaException)
        {
            return false;
        }
    }
}
