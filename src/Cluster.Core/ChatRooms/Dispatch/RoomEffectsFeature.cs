using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Effects;
using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using Microsoft.Extensions.DependencyInjection;

[assembly: Module<RoomEffectsFeature>]

namespace ActorCluster.Commands;

/// <summary>
/// Posts the effects that are messages. One may wait for a room that the application's code creates a moment later. A
/// client could take that room's name meanwhile, and must not get the message.
/// </summary>
internal sealed class RoomEffectsFeature(NodeState node, ChatFeature feature, ChatHost chat)
    : NodeFeature,
        IModule,
        IRoomEffects
{
    private readonly TrustedCalls _rooms = new(chat);
    private CommandDispatcher? _messages;

    public bool HasRooms => feature.Plan is not null;

    /// <summary>Returns a sender or receiver for operators, who must not see who is in a direct conversation.</summary>
    public static string Shown(string address)
    {
        if (EffectAddress.GroupOf(address) != EffectAddress.Rooms)
            return address;
        var room = EffectAddress.NameOf(address);
        return RoomKey.KindOf(room) == RoomKind.Direct ? "direct" : OneLine.Sanitize(RoomJournal.IdOf(room));
    }

    public string Show(string address) => Shown(address);

    public override Task StartRegionsAsync(NodeContext context)
    {
        _messages = new(chat) { Filters = context.Services.GetService<MessageFilters>() };
        return Task.CompletedTask;
    }

    public async Task<StoredOutcome?> PostAsync(WaitingEffect effect)
    {
        string room;
        try
        {
            room = _rooms.KeyOf(effect.Body.Room!);
        }
        catch (ArgumentException)
        {
            return IRoomEffects.NoRoom; // No room can have that name.
        }

        if (effect.RoomAwaitedFor is { } waited && await CheckAsync(room, waited).ConfigureAwait(false) is { } end)
            return end;
        var body = effect.Body;
        var say = new SayCommand("", body.Text!)
        {
            Type = body.Type ?? "",
            Data = body.Data is { } data ? Effect.ValidJson(data) : "",
            Claim = effect.Claim,
        };
        var request = new RoomRequest(room, say, effect.Place.CommandId);
        var (reply, rejection) = await _messages!.DispatchAsync(new Caller(""), request).ConfigureAwait(false);
        if (rejection is null && reply.Refusal == RoomRefusal.NotInRoom && effect.RoomAwaitedFor is null)
            return await CheckAsync(room, TimeSpan.Zero).ConfigureAwait(false) ?? IRoomEffects.Pending;
        return rejection switch
        {
            null => new(reply.Refusal == RoomRefusal.None ? null : $"{reply.Refusal}"),
            { RetryAfterMs: not null } or { Code: MessageFilters.Failed } => throw new CallFailedException(
                CallFailure.Unavailable,
                rejection.Message
            ),
            _ => new(EntityLimits.Shortened(rejection.Message)),
        };
    }

    /// <summary>Returns the outcome of a message that has found its room missing; null if it can be posted now.</summary>
    /// <exception cref="CallFailedException">There was no reply.</exception>
    private async Task<StoredOutcome?> CheckAsync(string room, TimeSpan waited)
    {
        var status = await chat.MembershipAsync(room, "").ConfigureAwait(false);
        if (!status.Exists)
            return status.DeletedSeq == 0 && waited < node.Times.RoomAwaitedMax
                ? IRoomEffects.Pending
                : IRoomEffects.NoRoom;
        if (RoomKey.KindOf(room) == RoomKind.Direct)
            return null; // Its name decides who reads it.
        var first = await chat.Store.ReadAsync(room, status.DeletedSeq, 1).ConfigureAwait(false)
            ?? throw new CallFailedException(CallFailure.StoreUnavailable, Rejections.DatabaseUnavailable().Message);
        return first is [{ Event: CreatedEvent { IsByServer: true } }] ? null : IRoomEffects.NoRoom;
    }
}
