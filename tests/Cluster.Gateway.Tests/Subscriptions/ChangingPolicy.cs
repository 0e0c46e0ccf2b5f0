using System.Collections.Concurrent;
using System.Security.Claims;

namespace ActorCluster.Gateway.Tests;

/// <summary>Allows everything but what a test forbids, here or by the name of a session.</summary>
internal sealed class ChangingPolicy : RoomPolicy
{
    private readonly ConcurrentDictionary<(string Room, RoomWish Wish), Func<Task<string?>>> _rules = [];

    public void Set(string room, RoomWish wish, Func<Task<string?>> rule) => _rules[(room, wish)] = rule;

    public void Forbid(string room, RoomWish wish) => Set(room, wish, () => Task.FromResult<string?>("Not any more."));

    public void Allow(string room, RoomWish wish) => _rules.TryRemove((room, wish), out _);

    public override ValueTask<string?> AuthorizeAsync(
        ClaimsPrincipal user,
        RoomWish wish,
        string room,
        CancellationToken cancel
    ) =>
        wish == RoomWish.Read && user.HasClaim("sid", $"barred-from-{room}") ? new("Not with this token.")
        : _rules.TryGetValue((room, wish), out var rule) ? new(rule())
        : default;
}
