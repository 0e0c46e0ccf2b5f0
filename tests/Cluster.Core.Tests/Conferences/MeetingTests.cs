using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Conferences;

/// <summary>
/// Each command is decided by a conference that was restored from its snapshot. The user root is an administrator.
/// </summary>
public sealed class MeetingTests
{
    [Theory]
    [InlineData("small ann; join bob; join eve", "join kim", "RoomFull")]
    [InlineData("small ann; join bob; join eve", "join ann", "joined ann")]
    [InlineData("lobby ann; lock ann", "join root", "joined root, host root")]
    [InlineData("lobby ann; join bob", "admit root bob", "admit bob")]
    [InlineData("join ann; join root", "remove ann root", "NotHost")]
    [InlineData("join ann; join root", "unhost ann root", "NotHost")]
    [InlineData("join ann; join root", "remove root ann", "remove ann")]
    [InlineData("lobby ann", "join bob", "Waiting HostAway")]
    [InlineData("lobby ann; join ann; join bob", "join bob", "Waiting")]
    [InlineData("lobby ann; join ann; join bob; leave ann", "join bob", "Waiting HostAway")]
    [InlineData("join ann; join bob; mute ann bob; leave bob", "join bob", "joined bob, mute bob")]
    [InlineData("join ann; join bob; mute ann bob; remove ann bob; admit ann bob", "join bob", "joined bob, mute bob")]
    [InlineData(
        "join ann; join bob; mute ann bob; leave bob; join bob; unmute bob; leave bob",
        "join bob",
        "joined bob"
    )]
    [InlineData("laptop ann", "laptop ann", "")]
    [InlineData("laptop ann", "join ann", "")]
    [InlineData("laptop ann; mute ann", "phone ann", "left ann, joined ann, mute ann")]
    [InlineData("join ann; join bob; end ann", "lobby bob", "RoomExists")]
    [InlineData("join ann; join bob", "lobby ann", "RoomExists")]
    [InlineData("join ann; join bob; end ann; lobby ann", "join bob", "Waiting HostAway")]
    [InlineData("join ann; join bob; host ann bob; lock ann; end ann; small bob; join eve", "end ann", "end")]
    [InlineData("lobby ann; invite ann bob", "join bob", "joined bob")]
    [InlineData("join ann; join bob", "invite bob eve", "NotHost")]
    [InlineData("small ann; postpone ann", "join bob", "Waiting")]
    [InlineData("small ann; join bob; postpone ann", "postpone bob", "NotHost")]
    [InlineData("join ann", "guest kim 0", "Waiting")]
    [InlineData("small ann; start ann", "guest kim 0", "Waiting HostAway")]
    [InlineData("join ann; guest kim 0; admit ann kim", "guest kim 0", "joined kim")]
    [InlineData("join ann; guest kim 0; admit ann kim; revokeLinks ann", "guest kim 0", "LinkRevoked")]
    [InlineData("join ann; revokeLinks ann; end ann; small ann", "guest kim 0", "LinkRevoked")]
    [InlineData("join ann; revokeLinks ann; end ann; small ann", "guest kim 2", "Waiting HostAway")]
    [InlineData(
        "join ann; guest kim 0; admit ann kim; guest kim 0; end ann; small ann",
        "guest kim 0",
        "Waiting HostAway"
    )]
    [InlineData("join ann; guest kim 0; admit ann kim; guest kim 0", "host ann kim", "NotAllowed")]
    [InlineData("join ann; guest kim 0; admit ann kim; guest kim 0; leave kim", "guest kim 0", "Waiting")]
    [InlineData("join ann; guest kim 0; admit ann kim; leave ann; join ann", "guest kim 0", "Waiting")]
    [InlineData("join ann; invite ann kim", "guest kim 0", "Waiting")]
    [InlineData("join ann; invite ann bob", "leave bob", "left bob")]
    [InlineData("join ann; invite ann bob; leave bob", "leave bob", "")]
    [InlineData("leave ann", "guest kim 0", "LinkRevoked")]
    public void Somebody_can_always_lead_it(string before, string command, string outcome)
    {
        var (_, turn) = After($"{before}; {command}");

        var events = turn.AllEvents ?? (turn.Stored is { } one ? [one] : []);
        var refusal = $"{turn.Reply!.Refusal} {turn.Reply.Remark}".Replace(" None", "");
        Assert.Equal(
            outcome,
            turn.Reply.Refusal == RoomRefusal.None ? string.Join(", ", events.Select(Describe)) : refusal
        );
    }

    [Theory]
    [InlineData("", "join bob", "joined bob (audience)")]
    [InlineData("", "join ann", "joined ann")]
    [InlineData("join bob", "send bob", "NotOnStage")]
    [InlineData("join bob", "mute bob", "")]
    [InlineData("join bob", "leave bob", "left bob (audience)")]
    [InlineData("join bob", "stage ann bob", "NoRaisedHand")]
    [InlineData("join bob", "hand bob", "hand bob (listed)")]
    [InlineData("join bob", "host ann bob", "host bob (listed)")]
    [InlineData("join bob; leave bob", "host ann bob", "host bob")]
    [InlineData("join bob; hand bob", "leave bob", "left bob")]
    [InlineData("join bob; hand bob", "unhand ann bob", "unhand bob (unlisted)")]
    [InlineData("join bob; hand bob", "stage bob", "NotHost")]
    [InlineData("join bob; hand bob", "stage ann bob", "stage bob (listed)")]
    [InlineData("join bob; hand bob; stage ann bob", "send bob", "send bob")]
    [InlineData("join bob; hand bob; stage ann bob", "unstage bob", "unstage bob (unlisted)")]
    [InlineData("join bob; join eve; hand bob; stage ann bob", "unstage eve bob", "NotHost")]
    [InlineData("join bob; hand bob; stage ann bob; send bob; unstage ann bob", "send bob", "NotOnStage")]
    [InlineData("join bob; host ann bob; send bob; unhost ann bob", "send bob", "NotOnStage")]
    [InlineData("join bob; hand bob; stage ann bob; mute bob; leave bob", "join bob", "joined bob (audience)")]
    [InlineData(
        "laptop bob; hand bob; stage ann bob; mute bob",
        "phone bob",
        "left bob, joined bob (audience), stage bob (listed), mute bob"
    )]
    public void In_a_webinar_only_the_stage_sends_and_the_audience_is_counted(
        string before,
        string command,
        string outcome
    ) => Somebody_can_always_lead_it($"webinar ann; {before}; ".Replace("; ; ", "; ")[..^2], command, outcome);

    [Theory]
    [InlineData("small ann; postpone ann", 1)]
    [InlineData("lobby ann; postpone ann", 1)]
    [InlineData("lobby ann; postpone ann; start ann", null)]
    [InlineData("lobby ann", null)]
    public void A_user_who_waits_for_the_start_is_told_its_time(string before, int? day) =>
        Assert.Equal(
            day is null ? null : DateTimeOffset.UnixEpoch.AddDays(day.Value),
            After($"{before}; join bob").Last.Reply!.Starts
        );

    [Theory]
    [InlineData("join ann; join bob; end ann", 1)]
    [InlineData("join ann; join bob; leave bob; end ann", 1)]
    [InlineData("lobby ann; join bob; admit ann bob; join bob; end ann", 3)]
    [InlineData("lobby ann; join bob; end ann", 0)]
    [InlineData("join ann; join bob; remove ann bob; end ann", 0)]
    [InlineData("join ann; end ann", 0)]
    [InlineData("join ann; join bob; end ann; small ann", 0)]
    [InlineData("join ann; join bob; end ann; small ann; join bob", 4)]
    [InlineData("join ann; join bob; end ann; small ann; join bob; end ann", 4)]
    [InlineData("join ann; guest bob 0; admit ann bob; guest bob 0; end ann", 3)]
    [InlineData("join ann; guest bob 0; admit ann bob; guest bob 0; leave bob; end ann", 0)]
    [InlineData("join ann; guest bob 0; remove ann bob; admit ann bob; guest bob 0", 4)]
    [InlineData("join ann; join bob; host ann bob; end ann; lobby ann; join bob; leave bob; join bob", 6)]
    public void A_user_reads_their_own_meeting_also_after_its_end(string commands, long from)
    {
        var standing = After($"{commands}; leave nobody").Memory.StatusOf("bob");

        Assert.Equal(from, standing.JoinedSeq > 0 || standing.ReadsAfterEnd ? standing.ReadsFrom : 0);
    }

    private static (RoomMemory Memory, RoomTurn Last) After(string commands)
    {
        var (memory, turn, id) = (new RoomMemory(new Conference()), default(RoomTurn), 0);
        foreach (var each in commands.Split("; "))
        {
            var (head, saved) = (memory.Head, RoomWire.Serialize(memory.Save(0)));
            memory = new RoomMemory(new Conference());
            memory.Restore(RoomWire.ReadSnapshot(saved.Manifest, saved.Bytes), head);
            var command = Parse(each);
            turn = memory.Handle(
                command with
                {
                    IsAdmin = command.User == "root",
                },
                new CommandId(new ClientId(7), ++id),
                IRoomHost.Unordered,
                0
            );
        }

        return (memory, turn);
    }

    private static string Describe(StoredEvent stored) =>
        stored.Event is ConferenceEvent.Did did
            ? $"{did.Act} {did.Whom}{did.IsListed switch { true => " (listed)", false => " (unlisted)", null => "" }}"
                .Trim()
                .ToLowerInvariant()
            : $"{stored.Event.Kind} {stored.Event.User}{(stored.Event.IsOfAudience ? " (audience)" : "")}";

    private static RoomCommand Parse(string command) =>
        command.Split(' ') switch
        {
            ["small", var user] => new ConferenceCommand.Schedule(user, new() { PeopleMax = 2, HasLobby = false })
            {
                MayReopen = true,
            },
            ["lobby", var user] => new ConferenceCommand.Schedule(user, new() { HasLobby = true }) { MayReopen = true },
            ["webinar", var user] => new ConferenceCommand.Schedule(user, new() { IsWebinar = true, HasLobby = false }),
            ["send", var user] => new ConferenceCommand.Do(user, ConferenceAct.Send, Sends: MediaKinds.Audio),
            ["postpone", var user] => new ConferenceCommand.Reschedule(user, DateTimeOffset.UnixEpoch.AddDays(1)),
            ["join", var user] => new JoinCommand(user),
            ["guest", var user, var link] => new JoinCommand(user)
            {
                GuestLinkGeneration = long.Parse(link, System.Globalization.CultureInfo.InvariantCulture),
            },
            ["laptop", var user] => new JoinCommand(user) { Device = 11 },
            ["phone", var user] => new JoinCommand(user) { Device = 22 },
            ["leave", var user] => new LeaveCommand(user),
            var words => new ConferenceCommand.Do(
                words[1],
                Enum.Parse<ConferenceAct>(words[0], ignoreCase: true),
                words.ElementAtOrDefault(2) ?? ""
            ),
        };
}
