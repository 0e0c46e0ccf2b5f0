namespace ActorCluster.Presence;

/// <summary>The stored part of a user's presence.</summary>
/// <param name="Show">The availability that the user has set for all of their devices.</param>
/// <param name="Text">The user's status text.</param>
/// <param name="SeenUnixMs">When the user went offline or became invisible, in Unix milliseconds; 0 if unknown.</param>
internal sealed record StoredStatus(Availability Show, string Text, long SeenUnixMs)
{
    /// <summary>The status of a user about whom nothing is stored.</summary>
    public static readonly StoredStatus Default = new(Availability.Available, "", 0);
}
