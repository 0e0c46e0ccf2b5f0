using ActorCluster.Chat;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Rooms;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Commands;

/// <summary>Runs the application's filters in front of the rooms. Thread-safe.</summary>
internal sealed class MessageFilters(IServiceProvider services, TimeSpan timeout, ILogger<IMessageFilter> log)
{
    public const string Failed = "FilterFailed";

    private static readonly Rejection s_failed = new(
        Failed,
        "The message could not be checked, so it was not sent. Try again later."
    );

    private readonly ApplicationCalls _calls = new(services, timeout);
    private readonly CallOrder<(string User, string Room)> _order = new();

    /// <summary>Whether the application has registered any.</summary>
    public bool IsUsed { get; } = ApplicationCalls.IsRegistered<IMessageFilter>(services);

    /// <summary>Filters of several commands run at once, but a user's commands reach a room in the order of these calls.</summary>
    public async Task<Result<RoomReply>> HandleAsync(RoomRequest request, RequestContext context)
    {
        Task<Result<RoomReply>> reply;
        using (var turn = _order.Enter((context.Caller.User, request.Room!)))
        {
            // An edit reads its message, which may be one that is still on its way.
            if (request.Command is EditCommand)
                await turn.Ready.ConfigureAwait(false);
            var (command, rejection) = await FilterAsync(request.Room!, request.Command, context).ConfigureAwait(false);
            await turn.Ready.ConfigureAwait(false);
            reply = rejection is null
                ? (request with { Command = command }).HandleAsync(context)
                : request.RejectAsync(context, rejection);
        }
        return await reply.ConfigureAwait(false);
    }

    /// <summary>Returns the message as the filters have passed it.</summary>
    public async Task<Result<OutgoingMessage>> CheckAsync(OutgoingMessage sent)
    {
        try
        {
            var (passed, rejection) = await _calls
                .RunAsync((scope, cancel) => RunAsync(scope, sent, cancel))
                .ConfigureAwait(false);
            if (rejection is not null)
                return rejection;
            if (ReferenceEquals(passed, sent))
                return Result.Of(sent);
            if (passed.Text.Length > Draft.CharactersMax)
                return Rejections.Of(RoomRefusal.TextTooLong, sent.Room);
            return
                (Rejection.UnlessText(passed.Text, "text") ?? CustomData.Validate("", CustomData.TextOf(passed.Data)))
                    is { } invalid
                ? throw new InvalidOperationException($"The rewritten message is invalid: {invalid.Message}")
                : Result.Of(passed);
        }
        catch (ApplicationBusyException)
        {
            return new Rejection(nameof(HostFailure.Busy), "Too many messages are being checked; ask again.")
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

    /// <summary>The same for a change of a message, which gets that message's type first.</summary>
    public async Task<Result<OutgoingMessage>> CheckChangeAsync(OutgoingMessage change, RequestContext context)
    {
        var (type, unreadable) = await TypeOfAsync(change.Room, change.EditOf, context).ConfigureAwait(false);
        return unreadable
            ?? await CheckAsync(change with { Type = type, Principal = context.Caller.Principal })
                .ConfigureAwait(false);
    }

    private static OutgoingMessage? MessageOf(string room, RoomCommand command) =>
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
                EditOf = edit.Of,
                Data = CustomData.ValueOf(edit.Data),
            },
            _ => null,
        };

    /// <summary>An edit keeps the type of its message, by which a filter may judge the new data.</summary>
    private static async Task<Result<string>> TypeOfAsync(string room, long seq, RequestContext context)
    {
        var request = new HistoryRequest(room, Math.Max(0, seq - 1), IsBackwards: false, Limit: 1);
        var (page, denied) = await request.HandleAsync(context).ConfigureAwait(false);
        if (denied is not null)
            return denied;
        return page.Items is [{ Event: SaidEvent said } item] && item.Seq == seq
            ? Result.Of(said.Type)
            : Rejections.Of(RoomRefusal.NoSuchMessage, room);
    }

    private static RoomCommand Rewritten(RoomCommand command, OutgoingMessage message) =>
        command is SayCommand say
            ? say with
            {
                Text = message.Text,
                Data = CustomData.TextOf(message.Data),
                MarkAsSent = command.Fingerprint,
            }
            : (EditCommand)command with
            {
                Text = message.Text,
                Data = CustomData.TextOf(message.Data),
                MarkAsSent = command.Fingerprint,
            };

    private static async Task<Result<OutgoingMessage>> RunAsync(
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

    /// <exception cref="HostException">The database is unavailable.</exception>
    private async Task<ValueList<MessageFile>> AttachmentsAsync(string room, SayCommand say)
    {
        var files = await services
            .GetRequiredService<IRoomFiles>()
            .WaitingAsync(room, say.User, say.Files)
            .ConfigureAwait(false);
        return new([.. files.Select(MessageFile.Of)]);
    }

    private async Task<Result<RoomCommand>> FilterAsync(string room, RoomCommand command, RequestContext context)
    {
        if (MessageOf(room, command) is not { } sent)
            return Result.Of(command);
        sent = sent with { Principal = context.Caller.Principal };
        if (command is SayCommand { Files.Count: > 0 } say)
            sent = sent with { Attachments = await AttachmentsAsync(room, say).ConfigureAwait(false) };
        var (passed, rejection) = await (
            command is EditCommand ? CheckChangeAsync(sent, context) : CheckAsync(sent)
        ).ConfigureAwait(false);
        if (rejection is not null)
            return rejection;
        if (passed.Text == sent.Text && CustomData.TextOf(passed.Data) == CustomData.TextOf(sent.Data))
            return Result.Of(command);
        return passed.Text.Length > ChatRoom.TextCharactersMax
            ? Rejections.Of(RoomRefusal.TextTooLong, room)
            : Result.Of(Rewritten(command, passed));
    }
}
