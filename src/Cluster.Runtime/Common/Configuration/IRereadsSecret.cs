namespace ActorCluster.Common;

/// <summary>
/// Implemented by options that reread a secret from its file, because the file may change while the node runs.
/// </summary>
internal interface IRereadsSecret
{
    /// <summary>Called with the file's full path when the secret was read from a file.</summary>
    void SetSecretFile(string path);
}
