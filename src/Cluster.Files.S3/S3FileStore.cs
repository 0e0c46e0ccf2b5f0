using System.Buffers;
using System.Net;
using System.Runtime.CompilerServices;
using Amazon;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;

namespace ActorCluster.Files;

/// <summary>
/// Stores objects in an S3 bucket. It buffers one part at a time in memory, so that the AWS SDK can sign and retry each
/// request.
/// </summary>
internal sealed class S3FileStore : IListedFileStore, IDisposable
{
    private const int PartBytes = 8 << 20;
    private const string NotS3Message =
        "The server reported success, but did not send an S3 response. A proxy or a firewall may be interfering.";

    private readonly AmazonS3Client _client;
    private readonly string _bucket;
    private readonly string _prefix;

    public S3FileStore(S3Options options)
    {
        var config = new AmazonS3Config
        {
            // The SDK's newer checksums are rejected by several compatible servers.
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
            ConnectTimeout = TimeSpan.FromSeconds(3),
            Timeout = TimeSpan.FromMinutes(2),
            MaxErrorRetry = 2,
            BufferSize = ForwardStream.PieceBytes,
        };
        if (options.Url.Length > 0)
        {
            config.ServiceURL = options.Url;
            config.AuthenticationRegion = options.Region;
            config.ForcePathStyle = options.PathStyle;
        }
        else
        {
            config.RegionEndpoint = RegionEndpoint.GetBySystemName(options.Region);
        }

        _client = options.FindCredentials
            ? new(config)
            : new(new BasicAWSCredentials(options.AccessKey, options.Secret), config);
        _bucket = options.Bucket;
        _prefix = options.Prefix.Trim('/') is { Length: > 0 } prefix ? $"{prefix}/" : "";
    }

    public string Name => S3Options.StoreName;

    public async Task WriteAsync(string key, Stream content, long length, CancellationToken cancel)
    {
        try
        {
            if (length > PartBytes)
                await WriteInPartsAsync(_prefix + key, content, length, cancel).ConfigureAwait(false);
            else
                await WriteWholeAsync(_prefix + key, content, length, cancel).ConfigureAwait(false);
        }
        catch (AmazonS3Exception cause) when (cause.ErrorCode == "InternalError")
        {
            throw new IOException("The server reports an internal error, as some do when the bucket is full.", cause);
        }
    }

    public async Task<Stream?> OpenAsync(string key, long offset, long length, CancellationToken cancel)
    {
        try
        {
            var request = new GetObjectRequest
            {
                BucketName = _bucket,
                Key = _prefix + key,
                ByteRange = new(offset, offset + length - 1),
            };
            var response = await _client.GetObjectAsync(request, cancel).ConfigureAwait(false);
            var isPartial = response.HttpStatusCode == HttpStatusCode.PartialContent;

            // Detect a web server or proxy that responds in place of S3. A missing ETag reveals most of them, but a
            // static page has an ETag and supports ranges too. So also reject HTML, unless the key is that of a user's
            // file, which may really be HTML.
            var isWebPage =
                (!isPartial && string.IsNullOrEmpty(response.ETag))
                || (!GuardedFileStore.IsFileKey(key) && response.Headers.ContentType?.Split(';')[0] == "text/html");
            if (!isWebPage && (isPartial || offset == 0))
                return response.ResponseStream;
            response.Dispose();
            throw new IOException(isWebPage ? NotS3Message : "The server ignores the Range header.");
        }
        catch (AmazonS3Exception cause) when (cause.ErrorCode is "NoSuchKey" or "InvalidRange")
        {
            return null;
        }
    }

    public async Task DeleteAsync(string key, CancellationToken cancel)
    {
        // The parts of an interrupted multipart upload are not an object, and would remain forever unless the upload is
        // aborted.
        var unfinished = await _client
            .ListMultipartUploadsAsync(
                new ListMultipartUploadsRequest { BucketName = _bucket, Prefix = _prefix + key },
                cancel
            )
            .ConfigureAwait(false);
        // A genuine S3 response has at least one of these two fields.
        if (unfinished.IsTruncated is null)
            RequireS3Field(unfinished.BucketName);
        foreach (var upload in unfinished.MultipartUploads?.Where(upload => upload.Key == _prefix + key) ?? [])
        {
            try
            {
                await _client
                    .AbortMultipartUploadAsync(_bucket, upload.Key, upload.UploadId, cancel)
                    .ConfigureAwait(false);
            }
            catch (AmazonS3Exception cause) when (cause.ErrorCode == "NoSuchUpload")
            {
                // Another node has already aborted the upload.
            }
        }

        var response = await _client.DeleteObjectAsync(_bucket, _prefix + key, cancel).ConfigureAwait(false);
        if (response.HttpStatusCode == HttpStatusCode.NoContent)
            return;
        // S3 confirms a deletion with 204. After any other status, check that the object is really gone.
        await using var left = await OpenAsync(key, 0, 1, cancel).ConfigureAwait(false);
        if (left is not null)
            throw new IOException(NotS3Message);
    }

    public async IAsyncEnumerable<string> KeysAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        var isEmpty = true;
        await foreach (var key in KeysBelowAsync(_prefix, cancel).ConfigureAwait(false))
        {
            isEmpty = false;
            yield return key;
        }

        // Nothing was found. The server may have stored the objects under the normalized prefix, so list that too.
        if (!isEmpty || NormalizePrefix(_prefix) == _prefix)
            yield break;
        await foreach (var key in KeysBelowAsync(NormalizePrefix(_prefix), cancel).ConfigureAwait(false))
            yield return key;
    }

    public string? GetErrorCode(Exception failure) =>
        failure switch
        {
            AmazonServiceException { StatusCode: > 0 } response =>
                $"HTTP {(int)response.StatusCode} {response.ErrorCode}".TrimEnd(),
            { InnerException: { } cause } => GetErrorCode(cause),
            _ => null,
        };

    /// <summary>Returns the URL to which a request for the object is sent.</summary>
    public string UrlOf(string key) =>
        _client
            .DetermineServiceOperationEndpoint(new GetObjectRequest { BucketName = _bucket, Key = _prefix + key })
            .URL;

    public void Dispose() => _client.Dispose();

    /// <summary>
    /// Removes <c>//</c>, <c>.</c> and <c>..</c> from a prefix. Some servers do that to an object's path, but not to
    /// the prefix of a listing.
    /// </summary>
    private static string NormalizePrefix(string prefix)
    {
        List<string> folders = [];
        foreach (var name in prefix.Split('/').Where(name => name is not ("" or ".")))
        {
            if (name != "..")
                folders.Add($"{name}/");
            else if (folders.Count > 0)
                folders.RemoveAt(folders.Count - 1);
        }

        return string.Concat(folders);
    }

    /// <summary>
    /// Returns a field that every genuine S3 response has, and throws if it is missing. The SDK accepts any page with
    /// the status 200 as a response.
    /// </summary>
    private static string RequireS3Field(string? field) =>
        string.IsNullOrEmpty(field) ? throw new IOException(NotS3Message) : field;

    private static async Task<Part> ReadPartAsync(Stream content, long left, CancellationToken cancel)
    {
        var length = (int)Math.Min(left, PartBytes);
        var part = new Part(ArrayPool<byte>.Shared.Rent(length), length);
        await content.ReadExactlyAsync(part.Buffer.AsMemory(0, length), cancel).ConfigureAwait(false);
        return part;
    }

    private async IAsyncEnumerable<string> KeysBelowAsync(
        string prefix,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        // The delimiter excludes the folders below the prefix, which may belong to other clusters.
        var request = new ListObjectsV2Request
        {
            BucketName = _bucket,
            Prefix = prefix,
            Delimiter = "/",
        };
        do
        {
            var page = await _client.ListObjectsV2Async(request, cancel).ConfigureAwait(false);
            if (page.IsTruncated is null)
                RequireS3Field(page.Name);
            foreach (var found in page.S3Objects ?? [])
                yield return found.Key[prefix.Length..];
            request.ContinuationToken = page.IsTruncated == true ? RequireS3Field(page.NextContinuationToken) : null;
        } while (request.ContinuationToken is not null);
    }

    private async Task WriteWholeAsync(string key, Stream content, long length, CancellationToken cancel)
    {
        var whole = await ReadPartAsync(content, length, cancel).ConfigureAwait(false);
        var request = new PutObjectRequest
        {
            BucketName = _bucket,
            Key = key,
            InputStream = whole.Open(),
            UseChunkEncoding = false,
        };
        RequireS3Field((await _client.PutObjectAsync(request, cancel).ConfigureAwait(false)).ETag);
        whole.Return();
    }

    /// <summary>
    /// Uploads an object in parts. It reads the next part while one is being sent, so two parts are in memory.
    /// </summary>
    private async Task WriteInPartsAsync(string key, Stream content, long length, CancellationToken cancel)
    {
        var id = RequireS3Field(
            (await _client.InitiateMultipartUploadAsync(_bucket, key, cancel).ConfigureAwait(false)).UploadId
        );
        List<PartETag> sent = [];
        var sending = Task.CompletedTask;
        try
        {
            for (var left = length; left > 0; left -= PartBytes)
            {
                var part = await ReadPartAsync(content, left, cancel).ConfigureAwait(false);
                await sending.ConfigureAwait(false);
                sending = Task.Run(() => SendAsync(part), cancel);
            }

            await sending.ConfigureAwait(false);
        }
        finally
        {
            // Wait for the part in flight, so that it cannot arrive after the upload has been aborted.
            await sending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        var complete = new CompleteMultipartUploadRequest
        {
            BucketName = _bucket,
            Key = key,
            UploadId = id,
            PartETags = sent,
        };
        RequireS3Field((await _client.CompleteMultipartUploadAsync(complete, cancel).ConfigureAwait(false)).ETag);

        async Task SendAsync(Part part)
        {
            var request = new UploadPartRequest
            {
                BucketName = _bucket,
                Key = key,
                UploadId = id,
                PartNumber = sent.Count + 1,
                InputStream = part.Open(),
                UseChunkEncoding = false,
            };
            var uploaded = await _client.UploadPartAsync(request, cancel).ConfigureAwait(false);
            sent.Add(new PartETag(sent.Count + 1, RequireS3Field(uploaded.ETag)));
            part.Return();
        }
    }

    /// <summary>
    /// One part of an upload, in a pooled buffer. The buffer is not returned after a failure, because a request may
    /// still be reading it.
    /// </summary>
    private sealed record Part(byte[] Buffer, int Length)
    {
        public MemoryStream Open() => new(Buffer, 0, Length, writable: false);

        public void Return() => ArrayPool<byte>.Shared.Return(Buffer);
    }
}
