using System.Text.Json;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>A command of the client protocol, as a hub's client has sent it.</summary>
/// <param name="Command">Its name and fields.</param>
/// <param name="Key">The idempotency key, if any.</param>
/// <param name="Cursor">Where a stream continues, if anywhere.</param>
internal sealed record HubCommand(ClientFrame.Command Command, string? Key, string? Cursor)
{
    /// <exception cref="ApiProblem">The fields cannot be read.</exception>
    public static HubCommand Parse(string name, object? argument)
    {
        try
        {
            using var document = HubValues.FieldsOf(argument);
            var fields = document.RootElement;
            var parsed = ClientFrame.Parse(fields, name, ClientFrame.AddressOf(fields));
            return parsed is ClientFrame.BadCommand bad
                ? throw new ApiProblem(bad.Code, bad.Why)
                : new((ClientFrame.Command)parsed, TextOf(fields, "key"), TextOf(fields, "cursor"));
        }
        catch (InvalidOperationException)
        {
            throw ApiProblem.Invalid(
                "The fields have half of a surrogate pair, which is no text; split text only between characters."
            );
        }
    }

    /// <summary>A key or cursor that was sent as a number must not be ignored.</summary>
    private static string? TextOf(JsonElement fields, string name) =>
        fields.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value.ToString() : null;
}

/// <summary>Runs the commands of all hub connections of this node. Thread-safe.</summary>
internal sealed class HubCommands(ApiLimits limits)
{
    private readonly RoomChanges _changes = new();

    /// <returns>The answer, as a JSON object.</returns>
    public async Task<byte[]> ExecuteAsync(HubSession session, HubCommand sent)
    {
        var binding = CommandBindings.Find(sent.Command.Name) ?? throw new ApiProblem(CommandBindings.Unknown);
        if (binding.Check(sent.Command) is { } incomplete)
            throw new ApiProblem(incomplete);
        Action<Utf8JsonWriter>? fields = null;
        await limits
            .WithinAsync(session.Subscriber.User, isSearch: sent.Command.Name is "search" or "directory", async () =>
                fields = await AnswerAsync(session, binding, sent).ConfigureAwait(false)
            )
            .ConfigureAwait(false);
        return ServerFrames.Write(fields!);
    }

    private async Task<Action<Utf8JsonWriter>> AnswerAsync(HubSession session, CommandBinding binding, HubCommand sent)
    {
        var call = session.NewCall();
        var (command, room) = await call.ResolveAsync(sent.Command).ConfigureAwait(false);
        switch (binding)
        {
            case RoomBinding change:
                var what = change.CommandOf(call.Caller.User, command);
                var attendance =
                    what is JoinCommand or CreateCommand && ConferenceKey.Is(room!) ? session.Attendance : null;
                attendance?.EnsureRoom();
                var rechecks = session.Subscriber.Rechecks;
                var reply = await _changes
                    .ExecuteAsync(call, room!, command.Room!, what, sent.Key)
                    .ConfigureAwait(false);
                attendance?.Attend(room!, new StreamStart(RoomAccess.Of(room!, reply), reply.Head, rechecks));
                return json => json.WriteNumber("seq", reply.Seq);
            case QueryBinding query when command.Media is null:
                var context = new QueryContext(call.Gateway.Dispatcher, call.Caller, command);
                return UserCall.ValueOf(
                    await query.FieldsAsync(query.RequestOf(room, command), context).ConfigureAwait(false)
                );
            case var _ when command.Name == "history":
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
                var page = await call.AskAsync(request).ConfigureAwait(false);
                return json => HistoryFrames.Write(json, page);
            default:
                throw ApiProblem.Invalid(
                    $"The hub has no {command.Name}; it needs a client of the WebSocket protocol."
                );
        }
    }
}
