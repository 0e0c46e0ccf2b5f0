using System.Collections.Concurrent;
using System.Security.Claims;
using ActorCluster.Sessions;
using ActorCluster.Users;

namespace ActorCluster.Gateway.Tests;

public sealed class SharedDirectoryTests
{
    private const string AskForSam = """ "cmd":"users","users":["Sam"] """;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Clients_share_a_profile_only_if_the_directory_allows_it_and_only_until_it_changes(bool isShared)
    {
        var staff = new Staff(isShared);
        await using var app = new TokenApp { OwnDirectory = staff };
        await app.StartedAsync();
        await using var sam = await app.BrowserAsync(app.Token("Sam"));
        await using var ann = await app.BrowserAsync(app.Token("Ann"));
        await sam.AskAsync(1, """ "cmd":"join","room":"lobby" """);
        await sam.AskAsync(2, AskForSam);
        staff.Callers.Clear();

        for (var id = 1; id <= 20; id++)
            await ann.AskAsync(id, AskForSam);
        Assert.InRange(staff.Callers.Count(caller => caller == "Ann"), isShared ? 0 : 40, isShared ? 4 : 40);

        staff.Name = "Samantha";
        app.Get<IClientSessions>().NotifyProfileChanged("Sam");
        await ann.NextAsync("profiles");
        Assert.Equal("Samantha", (string?)(await ann.AskAsync(21, AskForSam))["profiles"]![0]!["displayName"]);

        staff.Name = null;
        var refused = await ann.AskAsync(22, """ "cmd":"join","direct":"Sam" """);
        Assert.Equal("UnknownUser", (string?)refused["code"]);
    }

    [Fact]
    public async Task A_user_who_was_shown_just_before_their_first_join_can_be_mentioned_by_name()
    {
        await using var app = new TokenApp { OwnDirectory = new Staff(isShared: true) };
        await app.StartedAsync();
        await using var sam = await app.BrowserAsync(app.Token("Sam"));
        await using var ann = await app.BrowserAsync(app.Token("Ann"));
        await sam.AskAsync(1, AskForSam);
        await sam.AskAsync(2, """ "cmd":"join","room":"lobby" """);
        await ann.AskAsync(1, """ "cmd":"join","room":"lobby" """);
        await ann.AskAsync(2, AskForSam);

        await ann.AskAsync(3, """ "cmd":"say","room":"lobby","text":"Welcome, @Ziggy" """);

        Assert.Contains(
            "Welcome",
            (await sam.AskAsync(3, """ "cmd":"mentions","limit":10 """)).ToJsonString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_author_without_an_account_can_be_searched_for_blocked_and_banned()
    {
        await using var app = new TokenApp { OwnDirectory = new Staff(isShared: true) };
        await app.StartedAsync();
        await using var sam = await app.BrowserAsync(app.Token("Sam"));
        await sam.AskAsync(1, """ "cmd":"join","room":"lobby" """);
        var rooms = app.Get<ActorCluster.ChatRooms.IChatRooms>();
        await rooms.JoinAsync("lobby", "U62");
        await rooms.SayAsync("lobby", "U62", "data");
        await app.Get<ActorCluster.Commands.IChatHost>().Store.SetDisplayNameAsync("U62", "Old Hand");

        await app.Get<ActorCluster.Membership.NodeState>()
            .AdminConnection.TransactAsync(db => db.RunAsync("INSERT INTO ac_former_id VALUES('u7', 'U62')"));
        Assert.Equal(
            """[{"user":"U62","displayName":"Old Hand","noAccount":true,"successor":"u7"}]""",
            (await sam.AskAsync(2, """ "cmd":"users","users":["U62"] """))["profiles"]!.ToJsonString()
        );
        var found = await sam.AskAsync(3, """ "cmd":"search","text":"data","author":"Old Hand","limit":5 """);
        var block = await sam.AskAsync(4, """ "cmd":"block","direct":"U62" """);
        var ban = await sam.AskAsync(5, """ "cmd":"do","room":"lobby","act":"ban","whom":"U62" """);

        Assert.Equal((1, "ok", "ok"), (found["found"]!.AsArray().Count, (string?)block["op"], (string?)ban["op"]));
    }

    [Fact]
    public async Task An_erased_user_s_shared_profile_is_dropped()
    {
        var staff = new Staff(isShared: true);
        await using var app = new TokenApp { OwnDirectory = staff };
        await app.StartedAsync();
        await using var sam = await app.BrowserAsync(app.Token("Sam"));
        await using var ann = await app.BrowserAsync(app.Token("Ann"));
        await sam.AskAsync(1, """ "cmd":"join","room":"lobby" """);
        Assert.Contains("Ziggy", (await ann.AskAsync(1, AskForSam)).ToJsonString(), StringComparison.Ordinal);

        staff.Name = null;
        await app.Get<IUserData>().EraseAsync("Sam", TestContext.Current.CancellationToken);

        Assert.DoesNotContain("Ziggy", (await ann.AskAsync(2, AskForSam)).ToJsonString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_imported_author_without_an_account_has_a_name_unless_users_may_be_hidden(bool isShared)
    {
        await using var app = new TokenApp { OwnDirectory = new Staff(isShared) };
        await app.StartedAsync();
        var archive = Directory.CreateTempSubdirectory("actorcluster-names-");
        File.WriteAllLines(
            Path.Combine(archive.FullName, "history.jsonl"),
            ["""{"kind":"archive","version":1}""", """{"kind":"user","user":"U5","name":"Dee"}""", """{"kind":"end"}"""]
        );
        await app.Get<History.IChatHistory>()
            .ImportAsync(archive.FullName, cancel: TestContext.Current.CancellationToken);
        archive.Delete(recursive: true);
        await using var ann = await app.BrowserAsync(app.Token("Ann"));

        var reply = await ann.AskAsync(1, """ "cmd":"users","users":["U5","U6"] """);

        Assert.Equal(isShared ? ["Dee"] : [], reply["profiles"]!.AsArray().Select(one => $"{one!["displayName"]}"));
        Assert.Equal(isShared ? """["U6"]""" : """["U5","U6"]""", reply["unknown"]!.ToJsonString());
        Assert.Equal("UnknownUser", (string?)(await ann.AskAsync(2, """ "cmd":"join","direct":"U5" """))["code"]);
    }

    /// <summary>It knows one user.</summary>
    private sealed class Staff(bool isShared) : IUserDirectory
    {
        public bool IsSameForAllCallers => isShared;

        public string? Name { get; set; } = "Ziggy";

        public ConcurrentQueue<string?> Callers { get; } = [];

        public ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel) =>
            new(Find(caller, [name]).FirstOrDefault()?.Id);

        public ValueTask<IReadOnlyList<UserProfile>> DescribeAsync(
            ClaimsPrincipal caller,
            IReadOnlyList<string> ids,
            CancellationToken cancel
        ) => new(Find(caller, ids));

        private UserProfile[] Find(ClaimsPrincipal caller, IReadOnlyList<string> ids)
        {
            Callers.Enqueue(caller.FindFirstValue(ClaimTypes.NameIdentifier));
            return Name is not null && ids.Contains("Sam") ? [new("Sam", Name)] : [];
        }
    }
}
