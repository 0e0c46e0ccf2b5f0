using System.CommandLine;
using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Common;
using ActorCluster.Files;

namespace ActorCluster.Cli;

/// <summary>
/// Calls the admin API of a running node. It authenticates with a token that is signed with the cluster's secret, so
/// the secret itself is never sent.
/// </summary>
internal sealed class NodeClient(ParseResult parseResult)
{
    public static readonly Option<string> Url = new("--url")
    {
        Description = "The URL of any node. Default: ACTORCLUSTER_URL, or http://localhost:8080.",
        Recursive = true,
    };

    private static readonly Option<string> SecretFile = new("--secret-file")
    {
        Description =
            "A file with the cluster's secret. "
            + "Default: Cluster__SecretFile, Cluster__Secret, or the file secret in Cluster__Data (data/secret).",
        Recursive = true,
    };
    private static readonly Option<string> Cluster = new("--cluster")
    {
        Description = "The id of the intended cluster. By default, the node is asked for it.",
        Recursive = true,
    };

    private const int ResponseBytesMax = 32 << 20;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The timeout for slow requests. Moving a controller (a service that runs on one node at a time) to another node
    /// waits for a hook, a command that the operator has configured, whose timeout can be ten minutes. Erasing or
    /// exporting a user may first have to search the journal for that user.
    /// </summary>
    private static readonly TimeSpan SlowRequestTimeout = TimeSpan.FromMinutes(13);

    private static readonly HttpClient Http = new(
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            ConnectTimeout = TimeSpan.FromSeconds(5),
        }
    )
    {
        Timeout = Timeout.InfiniteTimeSpan,
    };

    public static Command WithOptions(Command verb)
    {
        foreach (var option in new[] { Url, SecretFile, Cluster })
            verb.Add(option);
        return verb;
    }

    /// <summary>Returns the node's URL from <c>--url</c> or the environment, or null if neither is set.</summary>
    public static string? GetConfiguredUrl(ParseResult parseResult) =>
        parseResult.GetValue(Url) ?? Environment.GetEnvironmentVariable("ACTORCLUSTER_URL");

    /// <summary>The operator's name for the audit log.</summary>
    public static string OperatorName => $"{Environment.UserName}@{Environment.MachineName}";

    /// <summary>Fetches one of the node's read-only views, such as <c>nodes</c>.</summary>
    public async Task<JsonObject> GetViewAsync(string view, IEnumerable<KeyValuePair<string, string?>> arguments)
    {
        var query = string.Join('&', arguments.Select(a => $"{a.Key}={Uri.EscapeDataString(a.Value ?? "")}"));
        var token = await IssueTokenAsync().ConfigureAwait(false);
        return await SendAsync(HttpMethod.Get, $"{view}?{query}", token).ConfigureAwait(false);
    }

    /// <summary>Runs an action on the node, prints its outcome, and returns the exit code.</summary>
    /// <param name="action">The action's name.</param>
    /// <param name="arguments">The action's arguments.</param>
    /// <param name="afterSuccess">
    /// Runs after the action has succeeded, and returns the outcome to print instead.
    /// </param>
    public async Task<int> RunActionAsync(
        string action,
        IEnumerable<KeyValuePair<string, string?>> arguments,
        Func<Task<JsonObject>>? afterSuccess = null
    )
    {
        var body = new JsonObject();
        foreach (var (name, value) in arguments)
            body[name] = value;
        var outcome = await SendAsync(HttpMethod.Post, action, await IssueTokenAsync().ConfigureAwait(false), body)
            .ConfigureAwait(false);
        try
        {
            if (afterSuccess is not null && $"{outcome["done"]}" == "true")
                outcome = await afterSuccess().ConfigureAwait(false);
        }
        catch (RejectionException failure)
        {
            throw new RejectionException(
                $"{failure.Message} The request was accepted before that, and the cluster may still carry it out.",
                failure
            );
        }

        Output.For(parseResult).Show(outcome, printer => printer.Line($"{outcome["reason"]}"));
        return $"{outcome["done"]}" == "true" ? 0 : 1;
    }

    /// <summary>
    /// Downloads a response of any size to a new file. The file gets its final name only when it is complete.
    /// </summary>
    public async Task DownloadAsync(string path, string file)
    {
        if (Path.Exists(file))
            throw new RejectionException($"{file} exists. Specify a file that does not exist yet.");
        await SendAsync(HttpMethod.Get, path, await IssueTokenAsync().ConfigureAwait(false), save: content =>
            {
                var tally = new FileProgress();
                tally.Begin($"writing {file}");
                return new LongOperation(parseResult, tally, "Run it again.").RunAsync(cancel =>
                    SaveAsync(content, file, cancel)
                );
            })
            .ConfigureAwait(false);
    }

    private static async Task SaveAsync(HttpContent content, string file, CancellationToken cancel)
    {
        var partialFile = $"{file}.unfinished";
        try
        {
            File.Delete(partialFile); // A killed run may have left this file.
            var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
            if (!OperatingSystem.IsWindows())
                options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
            await using (var target = new FileStream(partialFile, options))
                await CopyAsync(content, target, cancel).ConfigureAwait(false);
            Disk.FlushFile(partialFile);
            Disk.Rename(partialFile, file);
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new RejectionException($"{file} could not be written: {cause.GetBaseException().Message}");
        }
        finally
        {
            if (File.Exists(partialFile))
                File.Delete(partialFile);
        }
    }

    private static async Task CopyAsync(HttpContent content, Stream target, CancellationToken cancel)
    {
        await using var source = await content.ReadAsStreamAsync(cancel).ConfigureAwait(false);
        var buffer = new byte[ForwardStream.PieceBytes];
        while (await ReadAsync().ConfigureAwait(false) is > 0 and var count)
            await target.WriteAsync(buffer.AsMemory(0, count), cancel).ConfigureAwait(false);

        async Task<int> ReadAsync()
        {
            try
            {
                return await source
                    .ReadAsync(buffer, cancel)
                    .AsTask()
                    .WaitAsync(SlowRequestTimeout, cancel)
                    .ConfigureAwait(false);
            }
            catch (Exception cause) when (cause is IOException or TimeoutException)
            {
                throw new UnfinishedException(
                    "the node or its proxy interrupted the download, so no file was written. "
                        + "Check their logs, and run the command again with the node's own "
                        + $"--url. {cause.GetBaseException().Message}"
                );
            }
        }
    }

    private async Task<string> IssueTokenAsync()
    {
        var secrets = CommaList.Split(ReadSecret());
        if (secrets.IsEmpty)
            throw new RejectionException("the secret is empty.");
        var tokens = new ToolToken(secrets);
        var cluster = parseResult.GetValue(Cluster)
            ?? $"{(await SendAsync(HttpMethod.Get, "id", null).ConfigureAwait(false))["cluster"]}";
        return cluster.All(char.IsAsciiLetterOrDigit)
            ? tokens.Issue(OperatorName, cluster, TimeProvider.System.GetUtcNow())
            : throw new RejectionException("a cluster's id contains only letters and digits.");
    }

    private string ReadSecret()
    {
        var secretFile = parseResult.GetValue(SecretFile) ?? Environment.GetEnvironmentVariable("Cluster__SecretFile");
        if (secretFile is { Length: > 0 })
            return TextFile.Read(secretFile);
        if (Environment.GetEnvironmentVariable("Cluster__Secret") is { Length: > 0 } secret)
            return secret;
        var defaultFile = Path.Combine(Environment.GetEnvironmentVariable("Cluster__Data") ?? "data", "secret");
        return File.Exists(defaultFile)
            ? TextFile.Read(defaultFile)
            : throw new RejectionException(
                "the cluster's secret is needed for a token: set Cluster__Secret, or give --secret-file FILE."
            );
    }

    /// <summary>Returns the node's URL without a trailing slash, and the base URL of its admin API.</summary>
    private (string Node, string Api) ResolveUrls()
    {
        var text = (GetConfiguredUrl(parseResult) ?? "localhost:8080").Trim();
        var withScheme = text.Contains("://", StringComparison.Ordinal) ? text : $"http://{text}";
        if (
            !Uri.TryCreate(withScheme, UriKind.Absolute, out var url)
            || url is not { Scheme: "http" or "https", UserInfo: "" }
        )
            throw new RejectionException("--url must be a URL such as http://node1:8080.");
        var node = url.GetLeftPart(UriPartial.Path).TrimEnd('/');
        var hasClusterPath = url.AbsolutePath.TrimEnd('/').EndsWith("/cluster", StringComparison.Ordinal);
        return (node, hasClusterPath ? $"{node}/api" : $"{node}/cluster/api");
    }

    /// <summary>
    /// Sends a request and returns the JSON response. If <paramref name="save"/> is set, it passes the ZIP response to
    /// that callback instead, and returns an empty object.
    /// </summary>
    private async Task<JsonObject> SendAsync(
        HttpMethod method,
        string path,
        string? token,
        JsonObject? body = null,
        Func<HttpContent, Task>? save = null
    )
    {
        var (node, api) = ResolveUrls();
        using var request = new HttpRequestMessage(method, $"{api}/{path}");
        if (token is not null)
            request.Headers.Authorization = new(ToolToken.Scheme, token);
        if (body is not null)
            request.Content = new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
        var timeout = path is "switch" or "erase" || save is not null ? SlowRequestTimeout : RequestTimeout;
        using var timeoutSource = new CancellationTokenSource(timeout);
        try
        {
            using var response = await Http.SendAsync(
                    request,
                    HttpCompletionOption.ResponseHeadersRead,
                    timeoutSource.Token
                )
                .ConfigureAwait(false);
            if (
                save is not null
                && response
                    is { StatusCode: HttpStatusCode.OK, Content.Headers.ContentType.MediaType: "application/zip" }
            )
            {
                await save(response.Content).ConfigureAwait(false);
                return [];
            }

            await response.Content.LoadIntoBufferAsync(ResponseBytesMax, timeoutSource.Token).ConfigureAwait(false);
            var json = Parse(await response.Content.ReadAsByteArrayAsync().ConfigureAwait(false));
            if (json is not null && save is null && response.StatusCode is HttpStatusCode.OK or HttpStatusCode.Conflict)
                return json;
            if (
                json is null
                && response.StatusCode is >= HttpStatusCode.BadGateway and <= HttpStatusCode.GatewayTimeout
            )
                throw new HttpRequestException(
                    $"its proxy received no response from a node ({(int)response.StatusCode})"
                );
            var notANode =
                $"{node} returned {(int)response.StatusCode}, and the response is not from a node's admin API. "
                + "The node's program must call MapClusterCentre.";
            throw new RejectionException($"{json?["reason"] ?? notANode}");
        }
        catch (Exception cause) when (cause is HttpRequestException or OperationCanceledException)
        {
            var reason = timeoutSource.IsCancellationRequested
                ? $"no response arrived within {timeout.TotalSeconds:0} s"
                : cause.GetBaseException().Message.TrimEnd('.');
            var advice = body is null
                ? "Specify a running node with --url."
                : "The node may have carried out the request anyway.";
            throw new RejectionException($"{node} does not respond: {reason}. {advice}");
        }
    }

    private static JsonObject? Parse(byte[] body)
    {
        try
        {
            return JsonNode.Parse(body) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
