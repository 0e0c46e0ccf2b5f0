using ActorCluster.Common;

namespace ActorCluster.Files;

/// <summary>Configures where uploaded files are stored. All nodes must have the same file stores.</summary>
public sealed class FileStoreOptions
{
    /// <summary>An S3 upload has at most 10,000 parts, and the S3 store uploads parts of 8 MB.</summary>
    private const long MaxSizeLimit = 64L << 30;

    /// <summary>
    /// Where new files go: <c>database</c>, <c>folder</c>, <c>s3</c>, or the name of your own <see cref="IFileStore"/>.
    /// Existing files stay where they are, so keep their store configured.
    /// </summary>
    public string Store { get; set; } = DatabaseFileStore.StoreName;

    /// <summary>
    /// The maximum size of a file, from 1 KB to 64 GB, such as <c>500 MB</c> or <c>2 GB</c>. A megabyte is 1,048,576
    /// bytes.
    /// </summary>
    public string MaxSize { get; set; } = "25 MB";

    /// <summary>
    /// The full path of an existing folder that all nodes share, such as one on a NAS. Setting it adds the store
    /// <c>folder</c>.
    /// </summary>
    public string Folder { get; set; } = "";

    /// <summary>The settings of the store <c>s3</c>, which needs the package ActorCluster.Files.S3.</summary>
    public S3Options S3 { get; set; } = new();

    internal long MaxBytes => ByteSize.Parse(MaxSize) ?? 0;

    internal IEnumerable<string> Validate()
    {
        if (MaxBytes is < 1_024 or > MaxSizeLimit)
            yield return $"Cluster:Files:MaxSize is '{MaxSize}'; give 1 KB to 64 GB, such as 500 MB.";
        if (Folder.Length > 0 && !Path.IsPathFullyQualified(Folder))
            yield return $"Cluster:Files:Folder is '{Folder}'; give a full path, such as /mnt/chat.";
        foreach (var error in S3.Validate())
            yield return error;
    }
}
