using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Rooms;
using Google.Protobuf;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>The routes of the HTTP API that change something. They take the commands of the client protocol.</summary>
internal sealed class ApiCommands
{
    private const int KeyCharactersMax = 255;

    private readonly CommandIds _ids = new();

    /// <param name="name">The command.</param>
    /// <param name="fromPath">Adds the fields that are part of the route.</param>
    public Func<ApiCall, Task> Of(string name, Func<ApiInput, ClientFrame.Command, ClientFrame.Command>? fromPath = null) => async call =>
    {
        var isSchedule = name == "create" && ConferenceKey.Is(call.Input.Address!);
        var sent = await call.Input.CommandAsync(isSchedule ? "schedule" : name).ConfigureAwait(false);
        sent = fromPath?.Invoke(call.Input, sent) ?? sent;
        var binding = CommandBindings.Find(sent.Name)!;
        if (binding.Check(sent) is { } incomplete) throw new ApiProblem(incomplete);
        var (command, room) = await call.ResolveAsync(sent).ConfigureAwait(false);
        if (binding is RoomBinding change)
        {
            var seq = await ExecuteAsync(call, room!, change.CommandOf(call.Caller.User, command)).ConfigureAwait(false);
            await call.ReplyAsync(w => w.WriteNumber("seq", seq)).ConfigureAwait(false);
            return;
        }
        await call.AskAsync((Request<Nothing>)((QueryBinding)binding).RequestOf(room, command)).ConfigureAwait(false);
        call.Context.Response.StatusCode = StatusCodes.Status204NoContent;
    };

    /// <summary>Of all its fields, so that the room tells a retry from another request with the same key.</summary>
    private static uint FingerprintOf(RoomCommand command)
    {
        var codec = RoomCodecs.All.Of(command);
        return BinaryPrimitives.ReadUInt32BigEndian(SHA256.HashData([(byte)codec.Kind, .. codec.Write(command).ToByteArray()])) | 1;
    }

    /// <summary>Each user has keys of their own. The header's standard puts the key in quotes, and most clients do not.</summary>
    private static CommandId? KeyOf(ApiCall call) =>
        !call.Context.Request.Headers.TryGetValue("Idempotency-Key", out var header) ? null
        : header.ToString().Trim().Trim('"') is { Length: > 0 and <= KeyCharactersMax } key
            ? CommandIds.Of(SHA256.HashData(Encoding.UTF8.GetBytes($"{call.Caller.User}\n{key}")))
            : throw ApiProblem.Invalid($"Idempotency-Key has 1 to {KeyCharactersMax} characters.");

    private async Task<long> ExecuteAsync(ApiCall call, string room, RoomCommand command)
    {
        // A conference drops a participant who joined over a connection once that is gone, and a request is none.
        if (command is JoinCommand join) command = join with { IsAttended = false };
        var key = KeyOf(call);
        var request = key is { } id
            ? new RoomRequest(room, command with { MarkAsSent = FingerprintOf(command) }, id, After: 0)
            : new RoomRequest(room, command, _ids.Next());
        var reply = await call.AskAsync(request).ConfigureAwait(false);
        if (key is null) _ids.Answered(request.Id);
        return reply.Refusal == RoomRefusal.None ? reply.Seq : throw new ApiProblem(Rejections.Of(reply.Refusal, call.Input.Address!));
    }
}
