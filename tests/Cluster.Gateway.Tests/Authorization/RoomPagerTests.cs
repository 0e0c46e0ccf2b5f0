using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.Gateway.Tests.Authorization;

public sealed class RoomPagerTests
{
    private static readonly RoomInfo[] s_rooms =
    [
        .. Enumerable.Range(0, 11_000).Select(number => new RoomInfo($"acme.{number:D5}")),
        new("zeta.a"),
        new("zeta.b"),
        new("zeta.c"),
    ];

    private readonly RoomPager _scroll;

    public RoomPagerTests()
    {
        var authorizer = new Authorizer(
            new ApplicationCalls(new ServiceCollection().BuildServiceProvider(), TimeSpan.FromSeconds(30)),
            _ => new RoomPolicyAdapter(new TenantPolicy()),
            new SealedCursors(() => ["only for tests"]),
            NullLogger.Instance
        );
        var caller = new Caller("zeta.zoe", new ClaimsPrincipal(new ClaimsIdentity([new Claim("tenant", "zeta")])));
        _scroll = new RoomPager(
            new RequestContext(caller, null!, null, null) { Authorizer = authorizer, Writes = new() },
            ReadAsync
        )
        {
            Effects = RoomEffects.List,
        };
    }

    [Fact]
    public async Task A_list_goes_on_after_thousands_of_hidden_rooms_and_no_cursor_names_one()
    {
        var pages = new List<DirectoryPage>();
        do pages.Add((await _scroll.PageAsync(pages.LastOrDefault()?.Next ?? "", limit: 2)).Value);
        while (pages[^1].Next.Length > 0);

        Assert.Equal([0, 0, 2, 1], pages.Select(page => page.Rooms.Count));
        Assert.Equal(["zeta.a", "zeta.b", "zeta.c"], pages.SelectMany(page => page.Rooms).Select(room => room.Room));
        Assert.All(pages, page => Assert.DoesNotContain("acme.", page.Next, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(" sealed:")]
    [InlineData(" sealed:not Base64")]
    [InlineData(" sealed:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")]
    public async Task A_damaged_cursor_is_rejected(string cursor) =>
        Assert.Equal(Rejection.BadCommand, (await _scroll.PageAsync(cursor, limit: 2)).Rejection?.Code);

    private static Task<IReadOnlyList<RoomInfo>?> ReadAsync(string after, int limit) =>
        Task.FromResult<IReadOnlyList<RoomInfo>?>([
            .. s_rooms.Where(room => string.CompareOrdinal(room.Room, after) > 0).Take(limit),
        ]);
}
