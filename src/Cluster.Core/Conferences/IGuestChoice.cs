namespace ActorCluster.Conferences;

/// <summary>Tells whether this node's gateway admits guests. A node without a gateway has no such service.</summary>
internal interface IGuestChoice
{
    bool AllowsGuests { get; }
}
