using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway;

/// <summary>Runs the commands of all hub connections of this node. Thread-safe.</summary>
internal sealed class HubCommands(ApiLimits limits)
{
    private readonly RoomChanges _changes = new();

    /// <summary>Executes a command within the concurrency limits, and returns the reply as a JSON object.</summary>
    public async Task<byte[]> ExecuteAsync(HubSession session, HubCommand sent)
    {
        var binding = CommandBindings.Find(sent.Command.Name) ?? throw new ApiProblem(CommandBindings.UnknownCommand);
        if (binding.Check(sent.Command) is { } incomplete)
            throw new ApiProblem(incomplete);
        Action<Utf8JsonWriter>? fields = null;
        var isSearch = sent.Command.Name is CommandNames.Search or CommandNames.Directory;
        await limits
            .RunAsync(session.Subscriber.User, isSearch, async () =>
                fields = await DispatchAsync(session, binding, sent).ConfigureAwait(false)
            )
            .ConfigureAwait(false);
        return ServerFrames.Write(fields!);
    }

    private async Task<Action<Utf8JsonWriter>> DispatchAsync(
        HubSession session,
        CommandBinding binding,
        HubCommand sent
    )
    {
        var call = session.NewCall();
        var (command, room) = await call.ResolveAsync(sent.Command).ConfigureAwait(false);
        switch (binding)
        {
            case RoomBinding change:
                var roomCommand = change.CreateCommand(call.Caller.User, command);
                var attendance =
                    roomCommand is JoinCommand or CreateCommand && ConferenceKey.Is(room!) ? session.Attendance : null;
                attendance?.EnsureCapacity();
                var rechecks = session.Subscriber.RecheckCount;
                var reply = await _changes
                    .ExecuteAsync(call, room!, command.Room!, roomCommand, sent.Key)
                    .ConfigureAwait(false);
                attendance?.Attend(room!, new StreamStart(RoomAccess.Of(room!, reply), reply.Head, rechecks));
                return json => json.WriteNumber("seq", reply.Seq);
            case UnorderedBinding query when command.Media is null:
                var context = new QueryContext(call.Gateway.Dispatcher, call.Caller, command);
                return UserCall.ValueOrThrow(
                    await query.ExecuteToFieldsAsync(query.CreateRequest(room, command), context).ConfigureAwait(false)
                );
            case var _ when command.Name == CommandNames.History:
                var isBackwards = command.Fields.Before > 0;
                var request = new HistoryRequest(
                    room!,
                    isBackwards ? command.Fields.Before : command.After,
                    isBackwards,
                    command.Limit
                )
                {
                    OnlyMessages = command.Fields.OnlyMessages,
                };
                var page = await call.DispatchAsync(request).ConfigureAwait(false);
                return json => HistoryFrames.Write(json, page);
            default:
                throw ApiProblem.Invalid(
                    $"The hub does not support {command.Name}; use a client of the WebSocket protocol."
                );
        }
    }
}
