using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>
/// The handlers of the HTTP API routes that execute the commands of the client protocol.
/// </summary>
internal sealed class ApiCommands
{
    private readonly RoomChanges _changes = new();

    /// <summary>Creates the route handler for a command.</summary>
    /// <param name="name">
    /// The command's name in the client protocol. For a conference, <c>create</c> is executed as <c>schedule</c>.
    /// </param>
    /// <param name="route">One of the command's routes.</param>
    public Func<ApiCall, Task> HandlerFor(string name, Route route) =>
        async call =>
        {
            var isSchedule = name == CommandNames.Create && ConferenceKey.Is(call.Input.Address!);
            var sent = await call.Input.CommandAsync(isSchedule ? CommandNames.Schedule : name).ConfigureAwait(false);
            sent = EnsureConsistent(sent, WithPath(call, route, sent));
            var binding = CommandBindings.Find(sent.Name)!;
            if (binding.Check(sent) is { } incomplete)
                throw new ApiProblem(incomplete);
            var (command, room) = await call.ResolveAsync(sent).ConfigureAwait(false);
            if (binding is RoomBinding change)
            {
                var idempotencyKey = call.Context.Request.Headers.TryGetValue("Idempotency-Key", out var header)
                    ? header.ToString()
                    : null;
                var roomCommand = change.CreateCommand(call.Caller.User, command);
                // A conference removes a participant who joined with IsAttended once they have no connection. An HTTP
                // request has no lasting connection, so clear the flag.
                if (roomCommand is JoinCommand join)
                    roomCommand = join with { IsAttended = false };
                var reply = await _changes
                    .ExecuteAsync(call, room!, command.Room!, roomCommand, idempotencyKey)
                    .ConfigureAwait(false);
                await call.ReplyAsync(json => json.WriteNumber("seq", reply.Seq)).ConfigureAwait(false);
                return;
            }
            var unordered = (UnorderedBinding)binding;
            var context = new QueryContext(call.Gateway.Dispatcher, call.Caller, command);
            var request = unordered.CreateRequest(room, command);
            var fields = UserCall.ValueOrThrow(
                await unordered.ExecuteToFieldsAsync(request, context).ConfigureAwait(false)
            );
            if (request is Request<Nothing>)
                call.Context.Response.StatusCode = StatusCodes.Status204NoContent;
            else
                await call.ReplyAsync(fields).ConfigureAwait(false);
        };

    /// <summary>Adds the fields that a route's method and path imply.</summary>
    private static ClientFrame.Command WithPath(ApiCall call, Route route, ClientFrame.Command command)
    {
        if (Has("{seq}"))
            command = command with { Fields = command.Fields with { Seq = call.Input.Seq } };
        if (Has("{emoji}"))
            command = command with { Text = call.Input.Segment("emoji") };
        if (route.Off is { } isOff)
            command = command with { Fields = command.Fields with { IsOff = isOff } };
        return Has("{report}") ? ApiReports.WithReport(call.Input, command) : command;

        bool Has(string segment) => route.Target.Contains(segment, StringComparison.Ordinal);
    }

    /// <summary>Returns the command with the fields from its route, or throws if the body contradicts them.</summary>
    private static ClientFrame.Command EnsureConsistent(ClientFrame.Command body, ClientFrame.Command routed)
    {
        string? conflictingField = null;
        if (body.Fields.Seq > 0 && routed.Fields.Seq > 0 && body.Fields.Seq != routed.Fields.Seq)
            conflictingField = "seq";
        else if (body.Fields.IsOff && !routed.Fields.IsOff)
            conflictingField = "off";
        else if (body.Text is { Length: > 0 } && body.Text != routed.Text)
            conflictingField = "text";
        return conflictingField is null
            ? routed
            : throw ApiProblem.Invalid($"{conflictingField} in the body contradicts the method or the path.");
    }
}
