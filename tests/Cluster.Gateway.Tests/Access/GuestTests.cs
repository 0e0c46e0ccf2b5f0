using System.Buffers.Text;
using System.Text;
using ActorCluster.Admin;
using ActorCluster.Client;
using ActorCluster.Conferences;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// People without an account, who come to a conference by a link. Each test has a conference of its own.
/// </summary>
public sealed class GuestTests(GuestTests.Server server) : IClassFixture<GuestTests.Server>
{
    [Fact]
    public async Task A_guest_waits_also_where_there_is_no_lobby_and_reads_from_the_admission_on()
    {
        await using var ann = await ChatUser.ConnectAsync("ann", server.Node.Url);
        var call = ann.Client.Conference("sales");
        await call.JoinAsync();
        await call.SayAsync("Before the guest came");
        await using var guest = await ConnectAsync(await call.CreateGuestLinkAsync(), "  Zoë\u3000Lund ");

        var id = await AdmitAsync(call, guest);
        await guest.Conference("sales").SayAsync("Hello");

        Assert.StartsWith("Zoë Lund (guest ", id, StringComparison.Ordinal);
        var read = await guest.Conference("sales").HistoryAsync(0, 100);
        Assert.Equal(["Hello"], read.Items.Where(item => item.Kind == RoomItemKind.Message).Select(item => item.Text));
    }

    [Fact]
    public async Task A_guest_reaches_nothing_but_that_conference()
    {
        await using var bob = await ChatUser.ConnectAsync("bob", server.Node.Url);
        var call = bob.Client.Conference("review");
        await call.JoinAsync();
        await using var guest = await ConnectAsync(await call.CreateGuestLinkAsync(), "Kim");
        var id = await AdmitAsync(call, guest);
        await server.Node.Get<Commands.IChatHost>().Store.SetDisplayNameAsync("bob", "Bob Byrne");
        await server.Node.Get<Commands.IChatHost>().Store.SetDisplayNameAsync("absent", "Ada Absent");

        Task[] tries =
        [
            guest.JoinAsync("review"),
            guest.SayAsync(RoomAddress.Direct("bob"), "psst"),
            guest.Conference("other").JoinAsync(),
            guest.Conference("review").ScheduleAsync(),
            guest.Conference("review").CreateGuestLinkAsync(),
            guest.RoomsAsync(),
            guest.SearchAsync("x"),
            guest.DirectoryAsync(),
            guest.PresenceAsync(["bob"]),
            guest.WatchAsync(["bob"]),
            guest.SetStatusAsync("busy"),
            call.DoAsync("host", id),
        ];

        foreach (var tried in tries)
            Assert.Equal(ErrorCodes.NotAllowed, await CodeAsync(tried));
        Assert.Equal(["Bob Byrne"], (await guest.UsersAsync(["bob", "absent"])).Select(user => user.DisplayName));
        Assert.Empty(await guest.SearchUsersAsync("a"));
    }

    [Fact]
    public async Task Revoking_keeps_out_the_holders_of_earlier_links_but_no_guest_who_is_there()
    {
        await using var cat = await ChatUser.ConnectAsync("cat", server.Node.Url);
        var call = cat.Client.Conference("board");
        await call.JoinAsync();
        var link = await call.CreateGuestLinkAsync();
        await using var present = await ConnectAsync(link, "Early");
        await using var late = await ConnectAsync(link, "Late");
        await AdmitAsync(call, present);

        await call.DoAsync("revokeLinks");

        Assert.Equal(ErrorCodes.LinkRevoked, await CodeAsync(late.Conference("board").JoinAsync()));
        await present.Conference("board").SayAsync("Still here");
        await present.Conference("board").LeaveAsync();
        Assert.Equal(ErrorCodes.LinkRevoked, await CodeAsync(present.Conference("board").JoinAsync()));
        await using var invited = await ConnectAsync(
            await server.Node.Get<IConferences>().CreateGuestLinkAsync("board", "cat"),
            "New"
        );
        await AdmitAsync(call, invited);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_guest_is_out_when_the_link_expires()
    {
        await using var lea = await ChatUser.ConnectAsync("lea", server.Node.Url);
        var call = lea.Client.Conference("short");
        await call.JoinAsync();
        await using var guest = await ConnectAsync(
            await call.CreateGuestLinkAsync(DateTimeOffset.UtcNow.AddSeconds(8)),
            "Kim"
        );
        await AdmitAsync(call, guest);
        var admitted = System.Diagnostics.Stopwatch.StartNew();

        await Eventually.IsAsync(
            "the guest has left",
            async () => (await call.StateAsync()).People.Count == 1,
            () => "two people"
        );

        Assert.InRange(admitted.Elapsed.TotalSeconds, 0, 18); // A participant without a connection would be dropped after 20 s.
    }

    [Fact]
    public async Task Only_hosts_make_links_and_for_at_most_90_days()
    {
        await using var dan = await ChatUser.ConnectAsync("dan", server.Node.Url);
        await using var eve = await ChatUser.ConnectAsync("eve", server.Node.Url);
        await dan.Client.Conference("weekly").JoinAsync();
        await eve.Client.Conference("weekly").JoinAsync();

        Assert.Equal(ErrorCodes.NotHost, await CodeAsync(eve.Client.Conference("weekly").CreateGuestLinkAsync()));
        Assert.Equal(ErrorCodes.NotHost, await CodeAsync(eve.Client.Conference("weekly").DoAsync("revokeLinks")));
        Assert.Equal(ErrorCodes.NotHost, await CodeAsync(eve.Client.Conference("none such").CreateGuestLinkAsync()));
        foreach (
            var expires in (DateTimeOffset[])
                [DateTimeOffset.UtcNow.AddDays(91), DateTimeOffset.UtcNow.AddMinutes(-1), DateTimeOffset.MaxValue]
        )
            Assert.Equal(
                ErrorCodes.BadCommand,
                await CodeAsync(dan.Client.Conference("weekly").CreateGuestLinkAsync(expires))
            );
    }

    [Fact]
    public async Task A_forged_cut_or_expired_link_is_rejected_with_the_reason()
    {
        var links = new GuestLinks(() => server.Node.Get<IGatewayNode>().Secrets, TimeProvider.System);
        var valid = new GuestLink("sales", 0, DateTimeOffset.UtcNow.AddHours(1));
        var forged = Base64Url.DecodeFromChars(links.Seal(valid));
        forged[0]++; // A later expiry.

        foreach (
            var (link, name, says) in new[]
            {
                (Base64Url.EncodeToString(forged), "Kim", "not valid"),
                (links.Seal(valid)[..^5], "Kim", "not valid"),
                (
                    new GuestLinks(() => ["the secret of another cluster"], TimeProvider.System).Seal(valid),
                    "Kim",
                    "not valid"
                ),
                (links.Seal(valid with { Expires = DateTimeOffset.UtcNow.AddSeconds(-1) }), "Kim", "has expired"),
                (links.Seal(valid), new string('x', 41), "1 to 40 characters"),
                (links.Seal(valid), "a\nb", "1 to 40 characters"),
            }
        )
        {
            var rejected = await Assert.ThrowsAnyAsync<Exception>(() => ConnectAsync(link, name));
            Assert.Contains(says, rejected.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void No_change_of_one_character_of_a_pass_gives_the_same_guest_or_another_conference()
    {
        var links = new GuestLinks(() => ["a secret"], TimeProvider.System);
        var link = new GuestLink(
            "sales",
            7,
            DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.AddHours(1).ToUnixTimeSeconds())
        );
        var pass =
            $"Bearer {links.Seal(link)}.0123456789abcdef.{Base64Url.EncodeToString(Encoding.UTF8.GetBytes("Kim"))}";
        var original = Guests.Authenticate(pass, links);
        var random = new Random(25);

        for (var i = 0; i < 5_000; i++)
        {
            var at = random.Next(pass.Length);
            var changed = Guests.Authenticate(
                $"{pass[..at]}{(char)random.Next(32, 127)}{pass[(at + random.Next(2))..]}",
                links
            );
            Assert.True(changed.User is null ? changed.Error.Length > 0 : changed.Guest == link);
        }
        Assert.NotEqual(
            original.User,
            Guests.Authenticate(pass.Replace(".0123", ".3210", StringComparison.Ordinal), links).User
        );
        Assert.Contains(
            "does not allow guests",
            Guests.Authenticate(pass, links: null).Error,
            StringComparison.Ordinal
        );
    }

    private static async Task<string> AdmitAsync(ClientConference call, ClusterClient guest)
    {
        var waits = new TaskCompletionSource();
        var joining = guest.Conference(call.Name).JoinAsync(waits.SetResult);
        Assert.Same(waits.Task, await Task.WhenAny(waits.Task, joining));
        var id = Assert.Single((await call.StateAsync()).Waiting);
        await call.DoAsync("admit", id);
        await joining;
        return id;
    }

    private static async Task<string> CodeAsync(Task command) =>
        (await Assert.ThrowsAsync<CommandRefusedException>(() => command)).Code;

    private async Task<ClusterClient> ConnectAsync(string link, string name)
    {
        var client = new ClusterClient(
            new()
            {
                Hosts = [server.Node.Url],
                Path = "/ws/guest",
                AccessToken = GuestPass.For(link, name),
            }
        );
        await client.ConnectAsync();
        return client;
    }

    public sealed class Server : IAsyncLifetime
    {
        private readonly TempFolder _folder = new();

        internal RealNode Node { get; private set; } = null!;

        public async ValueTask InitializeAsync() =>
            Node = await RealNode.StartAsync(_folder, after: services =>
                services.Configure<ClusterGatewayOptions>(options => options.AllowsGuests = true)
            );

        public async ValueTask DisposeAsync()
        {
            await Node.DisposeAsync();
            _folder.Dispose();
        }
    }
}
