using ActorCluster.Storage;

namespace ActorCluster.Placement;

/// <inheritdoc />
internal sealed class ConferencePlacement(IMediaRooms rooms) : IConferencePlacement
{
    public async Task<PlacementDecision> ExplainAsync(string conference, int? people = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(conference);
        if (people is { } given)
            ArgumentOutOfRangeException.ThrowIfLessThan(given, 1, nameof(people));
        try
        {
            return await rooms.ExplainAsync(new PlacementRequest(conference, people)).ConfigureAwait(false);
        }
        catch (StoreUnavailableException cause)
        {
            throw new IOException($"The database is unavailable: {cause.Message}", cause);
        }
    }
}
