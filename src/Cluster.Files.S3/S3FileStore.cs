using System.Buffers;
using System.Net;
using System.Runtime.CompilerServices;
using Amazon;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;

namespace ActorCluster.Files;

/// <summary>
/// Keeps each object in a bucket. It sends from memory, a part at a time, so that the SDK can sign and repeat each request.
/// </summary>
internal sealed class S3FileStore : IListedFileStore, IDisposable
{
    private const int PartBytes = 8 << 20;
    private const string Impostor =
        "It has answered with success, but not as S3 does. A proxy or a firewall may be in the way.";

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
        catch (AmazonS3Exception vague) when (vague.ErrorCode == "InternalError")
        {
            throw new IOException("Its server reports an internal error, as some do when the bucket is full.", vague);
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
            var isPart = response.HttpStatusCode == HttpStatusCode.PartialContent;

            // A web server's static page has an ETag and ranges too. A user's file may be HTML, but a marker is not.
            var isPage =
                (!isPart && string.IsNullOrEmpty(response.ETag))
                || (!GuardedFileStore.IsOfFile(key) && response.Headers.ContentType?.Split(';')[0] == "text/html");
            if (!isPage && (isPart || offset == 0))
                return response.ResponseStream;
            response.Dispose();
            throw new IOException(isPage ? Impostor : "The server ignores the header Range.");
        }
        catch (AmazonS3Exception missing) when (missing.ErrorCode is "NoSuchKey" or "InvalidRange")
        {
            return null;
        }
    }

    public async Task DeleteAsync(string key, CancellationToken cancel)
    {
        // The parts of an interrupted upload are no object, and would stay for good.
        var begun = await _client
            .ListMultipartUploadsAsync(
                new ListMultipartUploadsRequest { BucketName = _bucket, Prefix = _prefix + key },
                cancel
            )
            .ConfigureAwait(false);
        if (begun.IsTruncated is null)
            FromS3(begun.BucketName);
        foreach (var upload in begun.MultipartUploads?.Where(upload => upload.Key == _prefix + key) ?? [])
        {
            try
            {
                await _client
                    .AbortMultipartUploadAsync(_bucket, upload.Key, upload.UploadId, cancel)
                    .ConfigureAwait(false);
            }
            catch (AmazonS3Exception gone) when (gone.ErrorCode == "NoSuchUpload")
            {
                // Another node was first.
            }
        }

        var answer = await _client.DeleteObjectAsync(_bucket, _prefix + key, cancel).ConfigureAwait(false);
        if (answer.HttpStatusCode == HttpStatusCode.NoContent)
            return;
        await using var left = await OpenAsync(key, 0, 1, cancel).ConfigureAwait(false);
        if (left is not null)
            throw new IOException(Impostor);
    }

    public async IAsyncEnumerable<string> KeysAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        var isEmpty = true;
        await foreach (var key in KeysBelowAsync(_prefix, cancel).ConfigureAwait(false))
        {
            isEmpty = false;
            yield return key;
        }

        if (!isEmpty || Shortened(_prefix) == _prefix)
            yield break;
        await foreach (var key in KeysBelowAsync(Shortened(_prefix), cancel).ConfigureAwait(false))
            yield return key;
    }

    public string? CodeOf(Exception failure) =>
        failure switch
        {
            AmazonServiceException { StatusCode: > 0 } answer =>
                $"HTTP {(int)answer.StatusCode} {answer.ErrorCode}".TrimEnd(),
            { InnerException: { } cause } => CodeOf(cause),
            _ => null,
        };

    /// <summary>Where a request for an object goes.</summary>
    public string UrlOf(string key) =>
        _client
            .DetermineServiceOperationEndpoint(new GetObjectRequest { BucketName = _bucket, Key = _prefix + key })
            .URL;

    public void Dispose() => _client.Dispose();

    /// <summary>Some servers drop <c>//</c>, <c>.</c> and <c>..</c> from an object's path, but not from a listing's prefix.</summary>
    private static string Shortened(string prefix)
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

    /// <summary>Returns a field that S3's answer always has. The SDK takes any page with the status 200 for such an answer.</summary>
    private static string FromS3(string? field) =>
        string.IsNullOrEmpty(field) ? throw new IOException(Impostor) : field;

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
        // The delimiter leaves out the folders below the prefix, which may be other clusters'.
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
                FromS3(page.Name);
            foreach (var found in page.S3Objects ?? [])
                yield return found.Key[prefix.Length..];
            request.ContinuationToken = page.IsTruncated == true ? FromS3(page.NextContinuationToken) : null;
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
        FromS3((await _client.PutObjectAsync(request, cancel).ConfigureAwait(false)).ETag);
        whole.Return();
    }

    /// <summary>Reads the next part while one is being sent, so it holds two.</summary>
    private async Task WriteInPartsAsync(string key, Stream content, long length, CancellationToken cancel)
    {
        var id = FromS3(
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
            await sending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // No part may arrive after the upload is aborted.
        }

        var complete = new CompleteMultipartUploadRequest
        {
            BucketName = _bucket,
            Key = key,
            UploadId = id,
            PartETags = sent,
        };
        FromS3((await _client.CompleteMultipartUploadAsync(complete, cancel).ConfigureAwait(false)).ETag);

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
            sent.Add(
                new PartETag(
                    sent.Count + 1,
                    FromS3((await _client.UploadPartAsync(request, cancel).ConfigureAwait(false)).ETag)
                )
            );
            part.Return();
        }
    }

    /// <summary>After a failure its buffer is not returned, since a request may still read it.</summary>
    private sealed record Part(byte[] Buffer, int Length)
    {
        public MemoryStream Open() => new(Buffer, 0, Length, writable: false);

        public void Return() => ArrayPool<byte>.Shared.Return(Buffer);
    }
}
