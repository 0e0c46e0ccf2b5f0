using System.Net.Http.Json;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace ActorCluster.Client;

// Files go over HTTP, behind addresses that a command gives for a minute; any node takes them.
public sealed partial class ClusterClient
{
    private const int FileTries = 5;
    private const int BusyTries = 200;
    private const int FilePauseMs = 500;
    private const int FilesAtOnce = 3; // As many as a node takes of one user.

    private static readonly HttpClient s_http = new() { Timeout = Timeout.InfiniteTimeSpan }; // A slow link may need minutes; whoever waits may cancel.

    private readonly SemaphoreSlim _files = new(FilesAtOnce);
    private (string Node, CancellationTokenSource Moved) _stay = ("", new());

    /// <summary>Uploads a file to a room. The user can attach it to a message there within a day; otherwise it is deleted.</summary>
    /// <param name="room">A room that the user has joined; conferences have no files.</param>
    /// <param name="name">What it is called, at most 255 characters. A path before it is left out.</param>
    /// <param name="content">
    /// From where it stands to its end, 1 byte to the server's limit. It must be able to seek, since it is sent again where a
    /// node fails; it is left open.
    /// </param>
    /// <param name="cancel">Ends the sending.</param>
    /// <returns>The file, for <see cref="SayAsync(string, string, IReadOnlyCollection{RoomFile}, long, CancellationToken)"/>.</returns>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.FileTooLarge"/>; there is no such file then.</exception>
    /// <exception cref="ClusterClientException">No node could be reached for it (<see cref="ErrorCodes.Unreachable"/>).</exception>
    public async Task<RoomFile> AttachAsync(
        string room,
        string name,
        Stream content,
        CancellationToken cancel = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(content);
        if (!content.CanSeek)
            throw new ArgumentException(
                "The stream cannot seek, and a file is sent again where a node fails; copy it into a MemoryStream or a file first.",
                nameof(content)
            );
        var (begin, length) = (content.Position, content.Length - content.Position);
        await _files.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            using var answer = await FetchAsync(
                    CommandKind.Attach,
                    room,
                    new() { Name = name, Bytes = length },
                    address =>
                    {
                        content.Position = begin;
                        return new HttpRequestMessage(HttpMethod.Post, address)
                        {
                            Content = new RestOfStream(content, length),
                        };
                    },
                    cancel
                )
                .ConfigureAwait(false);
            return (await answer.Content.ReadFromJsonAsync(FileJson.Default.RoomFile, cancel).ConfigureAwait(false))!;
        }
        finally
        {
            _files.Release();
        }
    }

    /// <summary>As <see cref="SayAsync(string, string, CancellationToken)"/>, with files.</summary>
    /// <param name="room">The room.</param>
    /// <param name="text">0 to 8,000 characters.</param>
    /// <param name="files">At most 10, which <see cref="AttachAsync"/> gave for this room; each goes with one message.</param>
    /// <param name="reply">The sequence number of the message that is answered; 0 for none.</param>
    /// <param name="cancel">Stops the waiting only: the message may still be said.</param>
    /// <returns>The sequence number of the message.</returns>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NoSuchFile"/>; nothing took effect, as a rule.</exception>
    /// <exception cref="ClientResetException">Whether it was said is unknown: look before saying it again.</exception>
    [OverloadResolutionPriority(-1)] // SayAsync(room, text, default) means what it always did.
    public Task<long> SayAsync(
        string room,
        string text,
        IReadOnlyCollection<RoomFile> files,
        long reply = 0,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(files);
        return SeqAsync(
            CommandKind.Say,
            room,
            new()
            {
                Text = text,
                Reply = reply > 0 ? reply : null,
                Files = files.Count > 0 ? [.. files.Select(f => f.Id)] : null,
            },
            cancel
        );
    }

    /// <summary>Downloads a file that is attached to a message.</summary>
    /// <param name="room">The room of the message.</param>
    /// <param name="id"><see cref="RoomFile.Id"/>.</param>
    /// <param name="cancel">Ends the waiting for its beginning.</param>
    /// <returns>Its content as it comes; to be disposed.</returns>
    /// <exception cref="CommandRefusedException">
    /// <see cref="ErrorCodes.NoSuchFile"/>: there is none, or the user may not read that message. Or <see cref="ErrorCodes.FileDamaged"/>.
    /// </exception>
    /// <exception cref="ClusterClientException">No node could be reached for it (<see cref="ErrorCodes.Unreachable"/>).</exception>
    public async Task<Stream> OpenFileAsync(string room, string id, CancellationToken cancel = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(id);
        var answer = await FetchAsync(
                CommandKind.File,
                room,
                new() { File = id },
                address => new HttpRequestMessage(HttpMethod.Get, address),
                cancel
            )
            .ConfigureAwait(false);
        return await answer.Content.ReadAsStreamAsync(cancel).ConfigureAwait(false); // Whoever disposes it ends the answer.
    }

    /// <summary>Asks for an address and sends a request there; again, to whichever node is connected to by then, where that node fails.</summary>
    private async Task<HttpResponseMessage> FetchAsync(
        CommandKind kind,
        string room,
        CommandFields fields,
        Func<Uri, HttpRequestMessage> request,
        CancellationToken cancel
    )
    {
        for (var (tries, busy) = (1, 1); ; )
        {
            var url = (string)(await RunAsync(kind, Named(room), fields, cancel).ConfigureAwait(false)).Found!;
            var address = new Uri(GatewayAddress.ForHttp(_driver.Ask(static s => s.Host)!, _path), url);
            ClusterClientException failure;
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel, _stay.Moved.Token);
            try
            {
                var answer = await (_http ?? s_http)
                    .SendAsync(request(address), HttpCompletionOption.ResponseHeadersRead, limit.Token)
                    .ConfigureAwait(false);
                if (answer.IsSuccessStatusCode)
                    return answer;
                using (answer)
                {
                    var refusal = await RefusalOfAsync(answer, cancel).ConfigureAwait(false);
                    failure = new CommandRefusedException(refusal.Code, refusal.Message);
                    if (!refusal.Retry)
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
                    $"{address.Authority} broke off: {cause.Message}",
                    cause
                );
            }
            if (tries == FileTries || busy == BusyTries)
                throw failure;
            await Task.Delay(
                    TimeSpan.FromMilliseconds(FilePauseMs * (tries + Random.Shared.NextDouble())),
                    _time,
                    cancel
                )
                .ConfigureAwait(false);
            if (failure.Code == "Busy")
                busy++;
            else
                tries++;
        }
    }

    /// <summary>The node that was connected to before may be frozen, and would never answer what it was asked over HTTP.</summary>
    private void Moved(string node)
    {
        if (_stay.Node == node)
            return;
        var former = _stay.Moved;
        _stay = (node, new CancellationTokenSource());
        former.Cancel();
    }

    private static async Task<FileRefusal> RefusalOfAsync(HttpResponseMessage answer, CancellationToken cancel)
    {
        try
        {
            if (
                await answer.Content.ReadFromJsonAsync(FileJson.Default.FileRefusal, cancel).ConfigureAwait(false) is
                { Code: not null } refusal
            )
                return refusal;
        }
        catch (JsonException)
        {
            // Not of a node, but of something before it.
        }
        return new FileRefusal(
            ((int)answer.StatusCode).ToString(System.Globalization.CultureInfo.InvariantCulture),
            $"{answer.RequestMessage?.RequestUri?.Authority} answered {(int)answer.StatusCode} {answer.ReasonPhrase}.",
            (int)answer.StatusCode >= 500
        );
    }
}
