using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Commands;

/// <summary>
/// Runs the application's <see cref="IMessageFilter"/> services on messages and edits before they reach a room.
/// Thread-safe.
/// </summary>
internal sealed class MessageFilters(IServiceProvider services, TimeSpan timeout, ILogger<IMessageFilter> log)
{
    /// <summary>The rejection code for a message whose filter threw or timed out.</summary>
    public const string Failed = "FilterFailed";

    private static readonly Rejection s_failed = new(
        Failed,
        "The message could not be checked, so it was not sent. Try again later."
    );

    private readonly ApplicationCalls _calls = new(services, timeout);
    private readonly CallOrder<(string User, string Room)> _order = new();

    /// <summary>Whether the application has registered any filter.</summary>
    public bool IsUsed { get; } = ApplicationCalls.IsRegistered<IMessageFilter>(services);

    /// <summary>
    /// Filters a command and sends it to its room. Several commands are filtered concurrently, but a user's commands
    /// reach a room in the order of these calls.
    /// </summary>
    public async Task<Result<RoomReply>> HandleAsync(RoomRequest request, RequestContext context)
    {
        Task<Result<RoomReply>> reply;
        using (var turn = _order.Enter((context.Caller.User, request.Room!)))
        {
            // Filtering an edit reads the message that is edited. That message may still be in this queue, so wait for
            // the earlier commands first.
            if (request.Command is EditCommand)
                await turn.Ready.ConfigureAwait(false);
            var (command, rejection) = await FilterAsync(request.Room!, request.Command, context).ConfigureAwait(false);
            await turn.Ready.ConfigureAwait(false);
            reply = rejection is null
                ? (request with { Command = command }).HandleAsync(context)
                : request.RejectUnlessAppliedAsync(context, rejection);
        }
        return await reply.ConfigureAwait(false);
    }

    /// <summary>Runs the filters, and returns the possibly rewritten message or a rejection.</summary>
    public async Task<Result<OutgoingMessage>> CheckAsync(OutgoingMessage original)
    {
        try
        {
            var (filtered, rejection) = await _calls
                .RunAsync((scope, cancel) => RunFiltersAsync(scope, original, cancel))
                .ConfigureAwait(false);
            if (rejection is not null)
                return rejection;
            if (ReferenceEquals(filtered, original))
                return Result.Of(original);
            if (filtered.Text.Length > Draft.CharactersMax)
                return Rejections.Of(RoomRefusal.TextTooLong, original.Room);
            var invalid = Rejection.ValidateText(filtered.Text, "text")
                ?? CustomData.Validate("", CustomData.TextOf(filtered.Data));
            if (invalid is not null)
                throw new InvalidOperationException($"The rewritten message is invalid: {invalid.Message}");
            return Result.Of(filtered);
        }
        catch (ApplicationBusyException)
        {
            return new Rejection(nameof(CallFailure.Busy), "Too many messages are being checked; try again.")
            {
                RetryAfterMs = 1_000,
            };
        }
        catch (Exception cause)
        {
            if (_calls.IsTimeToReport())
                log.FilterFailed(cause);
            return s_failed;
        }
    }

    /// <summary>Runs the filters on a change to a stored message, after reading that message's type.</summary>
    public async Task<Result<OutgoingMessage>> CheckChangeAsync(OutgoingMessage change, RequestContext context)
    {
        var (type, unreadable) = await ReadTypeAsync(change.Room, change.EditOf, context).ConfigureAwait(false);
        return unreadable
            ?? await CheckAsync(change with { Type = type, Principal = context.Caller.Principal })
                .ConfigureAwait(false);
    }

    /// <summary>Returns the message that filters see for a command, or null if the command is not filtered.</summary>
    private static OutgoingMessage? ToOutgoingMessage(string room, RoomCommand command) =>
        command switch
        {
            SayCommand say => new(room, say.User, say.Text)
            {
                Type = say.Type,
                Data = CustomData.ValueOf(say.Data),
                Files = say.Files.Count,
                IsPartial = say.IsStreamed,
            },
            EditCommand edit => new(room, edit.User, edit.Text)
            {
                EditOf = edit.MessageSeq,
                Data = CustomData.ValueOf(edit.Data),
            },
            _ => null,
        };

    /// <summary>
    /// Reads a stored message's type. An edit keeps the type, and a filter may need it to judge the new data.
    /// </summary>
    private static async Task<Result<string>> ReadTypeAsync(string room, long seq, RequestContext context)
    {
        var request = new HistoryRequest(room, Math.Max(0, seq - 1), IsBackwards: false, Limit: 1);
        var (page, denied) = await request.HandleAsync(context).ConfigureAwait(false);
        if (denied is not null)
            return denied;
        return page.Items is [{ Event: SaidEvent message } item] && item.Seq == seq
            ? Result.Of(message.Type)
            : Rejections.Of(RoomRefusal.NoSuchMessage, room);
    }

    /// <summary>
    /// Applies a rewrite. The command keeps the fingerprint (content hash) of its original text, so that the room
    /// recognizes a retry even if the filters rewrite it differently.
    /// </summary>
    private static RoomCommand Rewrite(RoomCommand command, OutgoingMessage message) =>
        command is SayCommand say
            ? say with
            {
                Text = message.Text,
                Data = CustomData.TextOf(message.Data),
                FingerprintAsSent = command.Fingerprint,
            }
            : (EditCommand)command with
            {
                Text = message.Text,
                Data = CustomData.TextOf(message.Data),
                FingerprintAsSent = command.Fingerprint,
            };

    private static async Task<Result<OutgoingMessage>> RunFiltersAsync(
        IServiceProvider scope,
        OutgoingMessage message,
        CancellationToken cancel
    )
    {
        foreach (var filter in scope.GetServices<IMessageFilter>())
        {
            var result = await filter.FilterAsync(message, cancel).ConfigureAwait(false);
            if (result.Reason is { } reason)
                return new Rejection(nameof(RoomRefusal.Filtered), reason);
            if (result.Text is { } text)
                message = message with { Text = text, Data = result.Data ?? message.Data };
        }
        return Result.Of(message);
    }

    /// <exception cref="CallFailedException">The database is unavailable.</exception>
    private async Task<ValueList<MessageFile>> ReadAttachmentsAsync(string room, SayCommand say)
    {
        var files = await services
            .GetRequiredService<IRoomFiles>()
            .FindAttachableAsync(room, say.User, say.Files)
            .ConfigureAwait(false);
        return new([.. files.Select(MessageFile.Of)]);
    }

    private async Task<Result<RoomCommand>> FilterAsync(string room, RoomCommand command, RequestContext context)
    {
        // A client's empty opening is filtered, or a user whom a filter silences could fill a room with empty messages.
        if (context.Caller.IsTrusted && command is SayCommand { IsStreamed: true, Text: "", Data: "" })
            return Result.Of(command);
        if (ToOutgoingMessage(room, command) is not { } original)
            return Result.Of(command);
        original = original with { Principal = context.Caller.Principal };
        if (command is SayCommand { Files.Count: > 0 } say)
            original = original with { Attachments = await ReadAttachmentsAsync(room, say).ConfigureAwait(false) };
        var checking = command is EditCommand ? CheckChangeAsync(original, context) : CheckAsync(original);
        var (filtered, rejection) = await checking.ConfigureAwait(false);
        if (rejection is not null)
            return rejection;
        if (filtered.Text == original.Text && CustomData.TextOf(filtered.Data) == CustomData.TextOf(original.Data))
            return Result.Of(command);
        return command is SayCommand && filtered.Text.Length > ChatRoom.TextCharactersMax
            ? Rejections.Of(RoomRefusal.TextTooLong, room)
            : Result.Of(Rewrite(command, filtered));
    }
}
