using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Rooms;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>The routes of the HTTP API that change something. They take the commands of the client protocol.</summary>
internal sealed class ApiCommands
{
    private readonly RoomChanges _changes = new();

    /// <param name="name">The command.</param>
    /// <param name="fromPath">Adds the fields that are part of the route.</param>
    public Func<ApiCall, Task> Of(
        string name,
        Func<ApiInput, ClientFrame.Command, ClientFrame.Command>? fromPath = null
    ) =>
        async call =>
        {
            var isSchedule = name == "create" && ConferenceKey.Is(call.Input.Address!);
            var sent = await call.Input.CommandAsync(isSchedule ? "schedule" : name).ConfigureAwait(false);
            if (fromPath is not null)
                sent = Agreed(sent, fromPath(call.Input, sent));
            var binding = CommandBindings.Find(sent.Name)!;
            if (binding.Check(sent) is { } incomplete)
                throw new ApiProblem(incomplete);
            var (command, room) = await call.ResolveAsync(sent).ConfigureAwait(false);
            if (binding is RoomBinding change)
            {
                var key = call.Context.Request.Headers.TryGetValue("Idempotency-Key", out var header)
                    ? header.ToString()
                    : null;
                var what = change.CommandOf(call.Caller.User, command);
                // A conference drops a participant who joined over a connection once that is gone, and a request is none.
                if (what is JoinCommand join)
                    what = join with { IsAttended = false };
                var reply = await _changes.ExecuteAsync(call, room!, command.Room!, what, key).ConfigureAwait(false);
                await call.ReplyAsync(w => w.WriteNumber("seq", reply.Seq)).ConfigureAwait(false);
                return;
            }
            await call.AskAsync((Request<Nothing>)((QueryBinding)binding).RequestOf(room, command))
                .ConfigureAwait(false);
            call.Context.Response.StatusCode = StatusCodes.Status204NoContent;
        };

    public static async Task GuestLinkAsync(ApiCall call)
    {
        var command = await call.Input.CommandAsync("guestLink").ConfigureAwait(false);
        var binding = (QueryBinding)CommandBindings.Find(command.Name)!;
        if (binding.Check(command) is { } incomplete)
            throw new ApiProblem(incomplete);
        var request = binding.RequestOf(await call.RoomAsync().ConfigureAwait(false), command);
        var fields = await binding
            .FieldsAsync(request, new QueryContext(call.Gateway.Dispatcher, call.Caller, command))
            .ConfigureAwait(false);
        await call.ReplyAsync(UserCall.ValueOf(fields)).ConfigureAwait(false);
    }

    /// <summary>The command with the fields of its route, unless its body says otherwise.</summary>
    private static ClientFrame.Command Agreed(ClientFrame.Command body, ClientFrame.Command routed)
    {
        var field =
            body.Fields.Seq > 0 && routed.Fields.Seq > 0 && body.Fields.Seq != routed.Fields.Seq ? "seq"
            : body.Fields.IsOff && !routed.Fields.IsOff ? "off"
            : body.Text is { Length: > 0 } && body.Text != routed.Text ? "text"
            : null;
        return field is null
            ? routed
            : throw ApiProblem.Invalid($"{field} in the body contradicts the method or the path.");
    }
}
