using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.SignalR;

namespace ActorCluster.Gateway;

/// <summary>
/// The hub that gives SignalR clients access to rooms. The names and arguments of its public methods are the protocol
/// that docs/http-api.md describes.
/// </summary>
internal sealed class RoomHub(ClusterGateway gateway, HubCommands commands) : Hub
{
    public override Task OnConnectedAsync() =>
        WithHubErrorsAsync(async () =>
        {
            await HubSession.OpenAsync(Context, gateway).ConfigureAwait(false);
            return true;
        });

    /// <summary>
    /// Executes the client protocol's command with the given name and fields, and returns the fields of its reply.
    /// </summary>
    /// <remarks>
    /// The fields are an object, or a string with JSON, of up to 64 KB. Commands count towards <c>ApiLimits</c>. Those
    /// for files, media and entities fail with <c>BadCommand</c>, as do <c>typing</c>, <c>focus</c>, <c>watch</c>,
    /// <c>renew</c>, <c>unsubscribe</c> and <c>ping</c>. Numbers in custom data arrive as 64-bit integers or doubles.
    /// </remarks>
    public Task<object?> Command(string? name, object? fields) =>
        WithHubErrorsAsync(async () =>
            HubValues.ToPlainValue(
                await commands
                    .ExecuteAsync(HubSession.Of(Context), HubCommand.Parse(name ?? "", fields))
                    .ConfigureAwait(false)
            )
        );

    /// <summary>
    /// Streams the events of the room that the fields name. Each element carries one <see cref="StreamEvent"/>.
    /// </summary>
    public async IAsyncEnumerable<object> Listen(object? fields, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var events = ReadAsync(Context, fields, cancel).GetAsyncEnumerator(cancel);
        var next = () => events.MoveNextAsync().AsTask();
        while (await WithHubErrorsAsync(next).ConfigureAwait(false))
        {
            var sent = events.Current;
            yield return new Dictionary<string, object?>
            {
                ["event"] = sent.Name,
                ["cursor"] = sent.Cursor,
                ["data"] = HubValues.ToPlainValue(sent.Json),
            };
        }
    }

    private static async IAsyncEnumerable<StreamEvent> ReadAsync(
        HubCallerContext context,
        object? fields,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var session = HubSession.Of(context);
        var sent = HubCommand.Parse("Listen", fields);
        if (sent.Command.Room is null)
            throw ApiProblem.Invalid("Listen needs a room.");
        var from = sent.Cursor is { Length: > 0 } cursor
            ? StreamEvent.Parse("cursor", cursor)
            : new StreamPosition(sent.Command.After < 0 ? StreamPosition.Now : sent.Command.After);
        session.EnterStream();
        try
        {
            var call = session.NewCall();
            var (_, room) = await call.ResolveAsync(sent.Command).ConfigureAwait(false);
            var events = EventSubscription.StreamAsync(
                call.Gateway,
                session.Subscriber,
                session.Buffers,
                room!,
                from,
                sent.Command.Fields.WithReceipts,
                cancel
            );
            await foreach (var next in events.ConfigureAwait(false))
            {
                yield return next;
                if (next.Name == StreamEvent.Left)
                    yield break;
            }
            throw ApiProblem.Retryable("Unavailable", "The stream was interrupted; listen again from your cursor.");
        }
        finally
        {
            session.LeaveStream();
        }
    }

    /// <summary>
    /// Converts a rejection to a <see cref="HubException"/>. SignalR sends a client only that exception's message, so
    /// the message includes the error code.
    /// </summary>
    private static async Task<T> WithHubErrorsAsync<T>(Func<Task<T>> call)
    {
        try
        {
            return await call().ConfigureAwait(false);
        }
        catch (Exception cause) when (ApiProblem.From(cause) is { Rejection: var rejection })
        {
            throw new HubException(
                $"{rejection.Code}{(rejection.RetryAfterMs is null ? "" : " (retry)")}: {rejection.Message}"
            );
        }
    }
}
