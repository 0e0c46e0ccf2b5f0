using System.CommandLine;
using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Common;
using ActorCluster.Files;

namespace ActorCluster.Cli;

/// <summary>Asks a running node, with a token in place of the secret.</summary>
internal sealed class NodeCall(ParseResult given)
{
    public static readonly Option<string> Url = new("--url")
    {
        Description = "Any node; else ACTORCLUSTER_URL, or http://localhost:8080.",
        Recursive = true,
    };

    private static readonly Option<string> SecretFile = new("--secret-file")
    {
        Description = "Holds the cluster's secret; else Cluster__Secret, or data/secret.",
        Recursive = true,
    };
    private static readonly Option<string> Cluster = new("--cluster")
    {
        Description = "Id of the cluster that is meant; else the node is asked.",
        Recursive = true,
    };

    private const int AnswerBytesMax = 32 << 20;

    private static readonly TimeSpan AnswersWithin = TimeSpan.FromSeconds(30);

    /// <summary>
    /// A switch waits for a hook, which may be given ten minutes. An erasure or an export may first search the journal for the user.
    /// </summary>
    private static readonly TimeSpan SlowAnswersWithin = TimeSpan.FromMinutes(13);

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

    public static string? Named(ParseResult given) =>
        given.GetValue(Url) ?? Environment.GetEnvironmentVariable("ACTORCLUSTER_URL");

    /// <summary>The name under which the audit log has whoever runs this.</summary>
    public static string Who => $"{Environment.UserName}@{Environment.MachineName}";

    public async Task<JsonObject> ViewAsync(string view, IEnumerable<KeyValuePair<string, string?>> asked) =>
        await SendAsync(
                HttpMethod.Get,
                $"{view}?{string.Join('&', asked.Select(a => $"{a.Key}={Uri.EscapeDataString(a.Value ?? "")}"))}",
                await TokenAsync().ConfigureAwait(false)
            )
            .ConfigureAwait(false);

    /// <summary>Prints what came of it; returns the exit code.</summary>
    /// <param name="action">Its name.</param>
    /// <param name="asked">Its arguments.</param>
    /// <param name="then">Run once the action is done; returns the outcome that is printed instead.</param>
    public async Task<int> ActAsync(
        string action,
        IEnumerable<KeyValuePair<string, string?>> asked,
        Func<Task<JsonObject>>? then = null
    )
    {
        var body = new JsonObject();
        foreach (var (name, value) in asked)
            body[name] = value;
        var outcome = await SendAsync(HttpMethod.Post, action, await TokenAsync().ConfigureAwait(false), body)
            .ConfigureAwait(false);
        if (then is not null && $"{outcome["done"]}" == "true")
            outcome = await then().ConfigureAwait(false);
        Output.Of(given).Show(outcome, people => people.Line($"{outcome["reason"]}"));
        return $"{outcome["done"]}" == "true" ? 0 : 1;
    }

    /// <summary>Saves an answer of any size as a new file, which gets its name once it is whole.</summary>
    public async Task DownloadAsync(string path, string file)
    {
        if (Path.Exists(file))
            throw new RefusalException($"{file} exists. Name a new file.");
        await SendAsync(HttpMethod.Get, path, await TokenAsync().ConfigureAwait(false), save: content =>
            {
                var tally = new FileTally();
                tally.Begin($"writing {file}");
                return new LongWork(given, tally, "Run it again.").RunAsync(cancel => SaveAsync(content, file, cancel));
            })
            .ConfigureAwait(false);
    }

    private static async Task SaveAsync(HttpContent content, string file, CancellationToken cancel)
    {
        var begun = $"{file}.unfinished";
        try
        {
            File.Delete(begun); // Of a run that was killed.
            var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
            if (!OperatingSystem.IsWindows())
                options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
            await using (var target = new FileStream(begun, options))
                await CopyAsync(content, target, cancel).ConfigureAwait(false);
            Disk.FlushFile(begun);
            Disk.Rename(begun, file);
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new RefusalException($"{file} could not be written: {cause.GetBaseException().Message}");
        }
        finally
        {
            if (File.Exists(begun))
                File.Delete(begun);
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
                    .WaitAsync(SlowAnswersWithin, cancel)
                    .ConfigureAwait(false);
            }
            catch (Exception cause) when (cause is IOException or TimeoutException)
            {
                throw new UnfinishedException(
                    "the node or its proxy has broken off, so no file is written. See their logs, and run it again with the node's own "
                        + $"--url. {cause.GetBaseException().Message}"
                );
            }
        }
    }

    private async Task<string> TokenAsync()
    {
        var tokens = new ToolToken(
            CommaList.Split(Secret()) is { IsEmpty: false } secrets
                ? secrets
                : throw new RefusalException("the secret is empty.")
        );
        var cluster = given.GetValue(Cluster)
            ?? $"{(await SendAsync(HttpMethod.Get, "id", null).ConfigureAwait(false))["cluster"]}";
        return cluster.All(char.IsAsciiLetterOrDigit)
            ? tokens.Issue(Who, cluster, TimeProvider.System.GetUtcNow())
            : throw new RefusalException("a cluster's id has letters and digits alone.");
    }

    private string Secret()
    {
        if (
            (given.GetValue(SecretFile) ?? Environment.GetEnvironmentVariable("Cluster__SecretFile")) is
            { Length: > 0 } named
        )
            return ForeignFile.Read(named).Text;
        if (Environment.GetEnvironmentVariable("Cluster__Secret") is { Length: > 0 } secret)
            return secret;
        var usual = Path.Combine(Environment.GetEnvironmentVariable("Cluster__Data") ?? "data", "secret");
        return File.Exists(usual)
            ? ForeignFile.Read(usual).Text
            : throw new RefusalException(
                "the cluster's secret is needed for a token: set Cluster__Secret, or give --secret-file FILE."
            );
    }

    private async Task<JsonObject> SendAsync(
        HttpMethod method,
        string path,
        string? token,
        JsonObject? body = null,
        Func<HttpContent, Task>? save = null
    )
    {
        var typed = (Named(given) ?? "localhost:8080").Trim();
        if (
            !Uri.TryCreate(
                typed.Contains("://", StringComparison.Ordinal) ? typed : $"http://{typed}",
                UriKind.Absolute,
                out var url
            ) || url is not { Scheme: "http" or "https", UserInfo: "" }
        )
            throw new RefusalException("--url is like http://camserver1:8080.");
        var node = url.GetLeftPart(UriPartial.Path).TrimEnd('/');
        using var request = new HttpRequestMessage(
            method,
            $"{node}{(url.AbsolutePath.TrimEnd('/').EndsWith("/cluster", StringComparison.Ordinal) ? "" : "/cluster")}/api/{path}"
        );
        if (token is not null)
            request.Headers.Authorization = new(ToolToken.Scheme, token);
        if (body is not null)
            request.Content = new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
        var within = path is "switch" or "erase" || save is not null ? SlowAnswersWithin : AnswersWithin;
        using var limit = new CancellationTokenSource(within);
        try
        {
            using var answer = await Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, limit.Token)
                .ConfigureAwait(false);
            if (
                save is not null
                && answer is { StatusCode: HttpStatusCode.OK, Content.Headers.ContentType.MediaType: "application/zip" }
            )
            {
                await save(answer.Content).ConfigureAwait(false);
                return [];
            }

            await answer.Content.LoadIntoBufferAsync(AnswerBytesMax, limit.Token).ConfigureAwait(false);
            var said = Parse(await answer.Content.ReadAsByteArrayAsync().ConfigureAwait(false));
            if (said is not null && save is null && answer.StatusCode is HttpStatusCode.OK or HttpStatusCode.Conflict)
                return said;
            if (said is null && answer.StatusCode is >= HttpStatusCode.BadGateway and <= HttpStatusCode.GatewayTimeout)
                throw new HttpRequestException($"its proxy has got no answer from a node ({(int)answer.StatusCode})");
            throw new RefusalException(
                $"{said?["reason"] ?? $"{node} answers {(int)answer.StatusCode}, and not as a node does. Its program must call MapClusterCentre."}"
            );
        }
        catch (Exception cause) when (cause is HttpRequestException or OperationCanceledException)
        {
            var why = limit.IsCancellationRequested
                ? $"nothing has come for {within.TotalSeconds:0} s"
                : cause.GetBaseException().Message.TrimEnd('.');
            var next = body is null ? "Name a running node by --url." : "It may have been done.";
            throw new RefusalException($"{node} does not answer: {why}. {next}");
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
