namespace ActorCluster.Files;

/// <summary>Configures the file store <c>s3</c>: a bucket of Amazon S3 or of a compatible server.</summary>
public sealed class S3Options
{
    internal const string StoreName = "s3";

    /// <summary>The name of an existing bucket. Setting it adds the store <c>s3</c>.</summary>
    public string Bucket { get; set; } = "";

    /// <summary>
    /// A folder in the bucket, such as <c>chat/files</c>. Each cluster needs a prefix or a bucket of its own.
    /// </summary>
    public string Prefix { get; set; } = "";

    /// <summary>The address of an S3-compatible server, such as <c>https://s3.example.com</c>.</summary>
    /// <value>Amazon S3</value>
    public string Url { get; set; } = "";

    /// <summary>
    /// Whether requests name the bucket in the path. If false, they name it in the host name, as some providers
    /// require. Applies only if <c>Url</c> is set.
    /// </summary>
    public bool PathStyle { get; set; } = true;

    /// <summary>The bucket's region.</summary>
    public string Region { get; set; } = "us-east-1";

    /// <summary>The id of the access key.</summary>
    public string AccessKey { get; set; } = "";

    /// <summary>The secret of the access key. <c>SecretFile</c> can name a file that holds it.</summary>
    public string Secret { get; set; } = "";

    /// <summary>
    /// Whether the AWS SDK looks for credentials in its environment variables and profiles, and asks the machine's
    /// metadata service. No access key is needed then.
    /// </summary>
    public bool FindCredentials { get; set; }

    internal IEnumerable<string> Validate()
    {
        const string Section = "Cluster:Files:S3";
        if (Bucket.Length == 0)
        {
            if ($"{Url}{AccessKey}{Prefix}".Length > 0)
                yield return $"{Section}:Bucket is missing; give the name of an existing bucket.";
            yield break;
        }

        if (!Bucket.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '.' or '_'))
            yield return $"{Section}:Bucket is '{Bucket}'; give only the bucket's name, "
                + $"and a folder in it as {Section}:Prefix.";
        if (Url.Length > 0 && !IsHttpUrlWithoutCredentials(Url))
            yield return $"{Section}:Url is not an http or https address, or contains a password; "
                + "give one such as https://s3.example.com.";
        if (Region.Length == 0 || !Region.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_'))
            yield return $"{Section}:Region is '{Region}'; give one such as eu-central-1.";
        if (!FindCredentials && (AccessKey.Length == 0 || Secret.Length == 0))
            yield return $"{Section} has no credentials; give AccessKey and Secret, or set FindCredentials.";
    }

    private static bool IsHttpUrlWithoutCredentials(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url is { Scheme: "http" or "https", UserInfo: "" };
}

/// <summary>The factory of the S3 store, which the package ActorCluster.Files.S3 registers.</summary>
internal sealed record S3Support(Func<S3Options, IFileStore> Create);
