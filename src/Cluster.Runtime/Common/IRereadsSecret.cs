namespace ActorCluster.Common;

/// <summary>Options whose secret may be replaced in its file while the node runs.</summary>
internal interface IRereadsSecret
{
    /// <summary>Called when the secret was read from a file.</summary>
    void CameFrom(string path);
}
