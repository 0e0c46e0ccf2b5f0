using ActorCluster.Media;

namespace ActorCluster.Conferences;

/// <summary>Runs media server calls whose failure the caller can tolerate.</summary>
internal static class MediaAttempt
{
    /// <summary>
    /// Runs a call, and returns false if it throws a <see cref="MediaException"/>. Use it where the call's target may
    /// be gone already, or where the next request repairs the failure.
    /// </summary>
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
