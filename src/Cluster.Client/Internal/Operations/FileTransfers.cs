using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorCluster.Client;

/// <summary>
/// Uploads and downloads files over HTTP. For each attempt it first requests a URL over the WebSocket connection. The
/// URL is valid for one minute, on any node. A failed transfer is retried on the node to which the client is connected
/// by then.
/// </summary>
internal sealed class FileTransfers(CommandSender sender, ClientDriver driver, ClusterClientOptions options)
{
    private const int AttemptsMax = 5;

    /// <summary>Attempts that a node rejects as <c>Busy</c> are counted separately, up to this limit.</summary>
    private const int BusyAttemptsMax = 200;
    private const int RetryDelayMs = 500;

    /// <summary>
    /// The number of uploads that may run at once. It equals the limit that a node applies to one user.
    /// </summary>
    private const int ConcurrentUploadsMax = 3;

    /// <summary>
    /// The default HTTP client. It has no timeout, because a transfer over a slow network may take minutes. The caller
    /// can cancel instead.
    /// </summary>
    private static readonly HttpClient SharedHttp = new() { Timeout = Timeout.InfiniteTimeSpan };

    private readonly SemaphoreSlim _uploadSlots = new(ConcurrentUploadsMax);
    private string _node = "";

    /// <summary>Cancelled and replaced when the client connects to another node.</summary>
    private CancellationTokenSource _nodeChanged = new();

    /// <inheritdoc cref="ClusterClient.AttachAsync" />
    public async Task<RoomFile> UploadAsync(string room, string name, Stream content, CancellationToken cancel)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(content);
        if (!content.CanSeek)
            throw new ArgumentException(
                "The stream cannot seek, but an upload is repeated if a node fails; "
                    + "copy it into a MemoryStream or a file first.",
                nameof(content)
            );
        var start = content.Position;
        var length = content.Length - content.Position;
        await _uploadSlots.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            var fields = new CommandFields { Name = name, Bytes = length };
            using var response = await SendWithRetriesAsync(CommandKind.Attach, room, fields, CreateRequest, cancel)
                .ConfigureAwait(false);
            return (await response.Content.ReadFromJsonAsync(FileJson.Default.RoomFile, cancel).ConfigureAwait(false))!;
        }
        finally
        {
            _uploadSlots.Release();
        }

        HttpRequestMessage CreateRequest(Uri address)
        {
            content.Position = start;
            return new HttpRequestMessage(HttpMethod.Post, address) { Content = new LeaveOpenContent(content, length) };
        }
    }

    /// <inheritdoc cref="ClusterClient.OpenFileAsync" />
    public async Task<Stream> DownloadAsync(string room, string id, CancellationToken cancel)
    {
        ArgumentException.ThrowIfNullOrEmpty(id);
        var response = await SendWithRetriesAsync(
                CommandKind.File,
                room,
                new() { File = id },
                address => new HttpRequestMessage(HttpMethod.Get, address),
                cancel
            )
            .ConfigureAwait(false);
        // Disposing the returned stream releases the response.
        return await response.Content.ReadAsStreamAsync(cancel).ConfigureAwait(false);
    }

    /// <summary>
    /// Cancels the pending requests if the client has connected to another node. The previous node may be frozen, and
    /// would then never respond.
    /// </summary>
    public void OnConnected(string node)
    {
        if (_node == node)
            return;
        var previous = _nodeChanged;
        _node = node;
        _nodeChanged = new CancellationTokenSource();
        previous.Cancel();
    }

    /// <summary>
    /// Requests a URL with the given command and sends an HTTP request to it, and repeats both after a retryable
    /// failure. Returns the successful response.
    /// </summary>
    private async Task<HttpResponseMessage> SendWithRetriesAsync(
        CommandKind kind,
        string room,
        CommandFields fields,
        Func<Uri, HttpRequestMessage> createRequest,
        CancellationToken cancel
    )
    {
        var attempts = 1;
        var busyAttempts = 1;
        while (true)
        {
            var url = await sender
                .SendForResultAsync<string>(kind, Require.Room(room), fields, cancel)
                .ConfigureAwait(false);
            var host = driver.ReadSession(static s => s.Host)!;
            var address = new Uri(GatewayAddress.ForHttp(host, options.Path), url);
            ClusterClientException failure;
            using var attemptCancel = CancellationTokenSource.CreateLinkedTokenSource(cancel, _nodeChanged.Token);
            try
            {
                var response = await (options.Http ?? SharedHttp)
                    .SendAsync(createRequest(address), HttpCompletionOption.ResponseHeadersRead, attemptCancel.Token)
                    .ConfigureAwait(false);
                if (response.IsSuccessStatusCode)
                    return response;
                using (response)
                {
                    var rejection = await ReadRejectionAsync(response, cancel).ConfigureAwait(false);
                    failure = new CommandRefusedException(rejection.Code, rejection.Message);
                    if (!rejection.Retry)
                        throw failure;
                }
            }
            catch (Exception cause)
                when (cause is HttpRequestException or IOException
                    || (cause is OperationCanceledException && !cancel.IsCancellationRequested)
                )
            {
                failure = new ClusterClientException(
                    ErrorCodes.Unreachable,
                    $"The request to {address.Authority} failed: {cause.Message}",
                    cause
                );
            }
            if (attempts == AttemptsMax || busyAttempts == BusyAttemptsMax)
                throw failure;
            var delay = TimeSpan.FromMilliseconds(RetryDelayMs * (attempts + Random.Shared.NextDouble()));
            await Task.Delay(delay, options.Time, cancel).ConfigureAwait(false);
            if (failure.Code == "Busy")
                busyAttempts++;
            else
                attempts++;
        }
    }

    private static async Task<FileRejection> ReadRejectionAsync(HttpResponseMessage response, CancellationToken cancel)
    {
        try
        {
            var rejection = await response
                .Content.ReadFromJsonAsync(FileJson.Default.FileRejection, cancel)
                .ConfigureAwait(false);
            if (rejection is { Code: not null })
                return rejection;
        }
        catch (JsonException)
        {
            // The response does not come from a node, but from a proxy in front of it.
        }
        var status = (int)response.StatusCode;
        return new FileRejection(
            status.ToString(CultureInfo.InvariantCulture),
            $"{response.RequestMessage?.RequestUri?.Authority} answered {status} {response.ReasonPhrase}.",
            Retry: status >= 500
        );
    }
}

/// <summary>The JSON body with which a node rejects an upload or a download.</summary>
internal sealed record FileRejection(string Code, string Message, bool Retry);

/// <summary>The source-generated JSON metadata for the responses of file transfers.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(RoomFile))]
[JsonSerializable(typeof(FileRejection))]
internal sealed partial class FileJson : JsonSerializerContext;
