using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Tests.Conferences;

public class ConferenceTests
{
    private const string Standup = "ann schedule";
    private const string Board = "ann schedule lobby; ann join";

    [Theory]
    [InlineData("", "ann join", "Created ann")]
    [InlineData("", "ann schedule", "Scheduled ann")]
    [InlineData(Standup, "bob schedule", "RoomExists")]
    [InlineData(Standup, "bob join", "Joined bob")]
    [InlineData("ann join", "ann join", "known 1")]
    [InlineData("ann join; ann leave", "ann join", "Joined ann")]
    [InlineData(Standup, "bob leave", "nothing")]
    public void Whoever_comes_first_is_its_host(string before, string command, string outcome) =>
        Assert.Equal(outcome, Tell(After(before), command));

    [Theory]
    [InlineData(Board, "bob join", "Waits bob, Waiting")]
    [InlineData(Board + "; bob join", "bob join", "Waiting")]
    [InlineData(Board + "; bob join", "bob say hi", "NotInRoom")]
    [InlineData(Board + "; bob join", "bob admit bob", "NotInRoom")]
    [InlineData(Board + "; bob join; ann admit bob", "bob join", "Joined bob")]
    [InlineData(Board + "; bob join; ann admit bob", "ann admit bob", "NobodyThere")]
    [InlineData(Board, "ann admit eve", "NobodyThere")]
    [InlineData(Board + "; bob join; bob leave", "ann admit bob", "NobodyThere")]
    [InlineData(Board + "; bob join; ann admit bob; bob join; bob leave", "bob join", "Joined bob")] // Whose connection breaks does not wait again.
    [InlineData(Board + "; bob join; ann remove bob", "bob join", "Removed")]
    [InlineData(Board + "; bob join; ann remove bob; ann admit bob", "bob join", "Joined bob")]
    public void Strangers_wait_in_the_lobby_until_a_host_lets_them_in(string before, string command, string outcome) =>
        Assert.Equal(outcome, Tell(After(before), command));

    [Theory]
    [InlineData("ann schedule 100", "99 bob join", "Waits bob, Waiting")]
    [InlineData("ann schedule 100", "99 ann join", "Joined ann")]
    [InlineData("ann schedule 100; bob join", "100 bob join", "Joined bob")]
    [InlineData("ann schedule 100; bob join; ann start", "50 bob join", "Joined bob")]
    [InlineData("ann schedule 100; ann start", "50 ann start", "nothing")]
    public void It_opens_at_its_time_or_when_a_host_starts_it(string before, string command, string outcome) =>
        Assert.Equal(outcome, Tell(After(before), command));

    [Theory]
    [InlineData("ann join; bob join; ann lock", "eve join", "Locked")]
    [InlineData("ann join; bob join; ann lock; bob leave", "bob join", "Joined bob")]
    [InlineData("ann join; ann lock; ann unlock", "eve join", "Joined eve")]
    [InlineData("ann join; bob join", "bob lock", "NotHost")]
    [InlineData("ann join; bob join", "bob pin", "NotHost")]
    [InlineData("ann join; ann pin", "ann pin", "nothing")]
    [InlineData("ann join; ann pin", "ann unpin", "Did ann unpin")]
    [InlineData("ann join; ann end", "eve join", "Ended")]
    [InlineData("ann join; ann end", "ann say hi", "Ended")]
    [InlineData("ann join; ann end", "ann join", "Ended")]
    [InlineData("ann join; ann end", "ann leave", "nothing")]
    [InlineData("ann join; bob join", "bob end", "NotHost")]
    public void A_host_locks_and_ends_it(string before, string command, string outcome) =>
        Assert.Equal(outcome, Tell(After(before), command));

    [Theory]
    [InlineData("ann mute bob", "Did ann mute bob")]
    [InlineData("bob mute", "Did bob mute bob")]
    [InlineData("bob mute ann", "NotHost")]
    [InlineData("ann unmute bob", "NotHost")] // Nobody opens another's microphone.
    [InlineData("ann mute eve", "NobodyThere")]
    [InlineData("bob unmute", "nothing")]
    [InlineData("bob hand", "Did bob hand bob")]
    [InlineData("ann hand bob", "NotHost")]
    [InlineData("ann unhand bob", "nothing")]
    [InlineData("bob host bob", "NotHost")]
    [InlineData("ann host bob", "Did ann host bob")]
    [InlineData("ann host eve", "NobodyThere")]
    [InlineData("ann unhost ann", "LastHost")]
    [InlineData("ann remove ann", "LastHost")]
    [InlineData("ann remove bob", "Did ann remove bob")]
    [InlineData("bob remove ann", "NotHost")]
    [InlineData("eve hand", "NotInRoom")]
    [InlineData("bob send", "Did bob send bob")]
    public void People_act_for_themselves_and_hosts_for_others(string command, string outcome) =>
        Assert.Equal(outcome, Tell(After("ann join; bob join"), command));

    [Fact]
    public void It_is_full_when_its_plan_says_so_and_only_for_the_media_of_its_plan()
    {
        var conference = new Conference();
        Apply(
            conference,
            new ConferenceCommand.Schedule(
                "ann",
                new ConferencePlan
                {
                    HasLobby = false,
                    PeopleMax = 2,
                    Media = MediaKinds.Audio,
                }
            ),
            1
        );
        Apply(conference, new JoinCommand("bob"), 2);
        Apply(conference, new JoinCommand("cid"), 3);
        Assert.Equal(RoomRefusal.RoomFull, conference.Decide(new JoinCommand("dan"), 0).Refusal);
        Assert.Equal(
            RoomRefusal.MediaNotAllowed,
            conference
                .Decide(
                    new ConferenceCommand.Do("bob", ConferenceAct.Send, Sends: MediaKinds.Audio | MediaKinds.Camera),
                    0
                )
                .Refusal
        );
        Assert.NotNull(
            conference.Decide(new ConferenceCommand.Do("bob", ConferenceAct.Send, Sends: MediaKinds.Audio), 0).Event
        );
    }

    /// <summary>
    /// Whatever people do: a snapshot holds all of it, its counts are right, and somebody may always let others in.
    /// </summary>
    [Fact]
    public void Any_course_of_events_leaves_a_sound_conference()
    {
        var random = new Random(12);
        string[] names = ["ann", "bob", "cid", "dora", "eve"],
            acts =

            [
                "join",
                "leave",
                "say",
                .. Enum.GetNames<ConferenceAct>()
                    .Where(a => a != nameof(ConferenceAct.End))
                    .Select(a => a.ToLowerInvariant()),
            ];
        for (var run = 0; run < 200; run++)
        {
            var conference = After(run % 2 == 0 ? Board : Standup);
            for (var seq = 10; seq < 60; seq++)
            {
                var (who, act, whom) = (
                    names[random.Next(names.Length)],
                    acts[random.Next(acts.Length)],
                    names[random.Next(names.Length)]
                );
                Apply(conference, Parse($"{who} {act} {whom}").Command, seq);
            }
            var state = conference.StateFor("")!;
            Assert.Equal(state.Participants.Count(p => p.Status == ParticipantStatus.Here), conference.Members);
            Assert.Contains(state.Participants, p => p.IsHost);
            Assert.DoesNotContain(state.Participants, p =>
                p.Status != ParticipantStatus.Here && (p.HasHandUp || p.IsMuted || p.Sends != MediaKinds.None)
            );
            var restored = new Conference();
            restored.Restore(conference.Save([]));
            Assert.Equivalent(state, restored.StateFor(""), strict: true);
            foreach (var name in names)
                Assert.Equal(Tell(conference, $"{name} join"), Tell(restored, $"{name} join"));
        }
    }

    [Fact]
    public void It_forgets_who_was_there_longest_ago_but_never_a_host()
    {
        var conference = After(Standup);
        for (var i = 1; i <= Conference.KnownMax + 10; i++)
        {
            Apply(conference, new JoinCommand($"u{i}"), 2 * i);
            Apply(conference, new LeaveCommand($"u{i}"), (2 * i) + 1);
        }
        var people = conference.StateFor("")!.Participants;
        Assert.Equal(Conference.KnownMax, people.Count);
        Assert.Equal("ann", people[0].Name);
        Assert.Equal("u12", people[1].Name);
    }

    [Fact]
    public void Only_its_people_and_hosts_see_it()
    {
        var conference = After(Standup + "; bob join");
        Assert.NotNull(conference.StateFor("bob"));
        Assert.NotNull(conference.StateFor("ann"));
        Assert.Null(conference.StateFor("eve"));
    }

    private static Conference After(string commands)
    {
        var (conference, seq) = (new Conference(), 0L);
        foreach (var command in commands.Split("; ", StringSplitOptions.RemoveEmptyEntries))
            Apply(conference, Parse(command).Command, ++seq);
        return conference;
    }

    private static void Apply(Conference conference, RoomCommand command, long seq)
    {
        if (conference.Decide(command, 0).Event is { } happened)
            conference.Apply(happened, seq);
    }

    /// <summary>A command is "user verb [whom]", perhaps with the time before it.</summary>
    private static (RoomCommand Command, long Now) Parse(string text)
    {
        var words = text.Split(' ');
        if (long.TryParse(words[0], out var now))
            words = words[1..];
        var (user, whom) = (words[0], words.ElementAtOrDefault(2) ?? "");
        return (
            words[1] switch
            {
                "join" => new JoinCommand(user),
                "leave" => new LeaveCommand(user),
                "say" => new SayCommand(user, whom),
                "schedule" when whom == "lobby" => new ConferenceCommand.Schedule(
                    user,
                    new ConferencePlan { HasLobby = true }
                ),
                "schedule" => new ConferenceCommand.Schedule(
                    user,
                    new ConferencePlan
                    {
                        HasLobby = false,
                        Starts = whom.Length > 0 ? DateTimeOffset.FromUnixTimeMilliseconds(long.Parse(whom)) : null,
                    }
                ),
                "send" => new ConferenceCommand.Do(user, ConferenceAct.Send, whom, MediaKinds.Camera),
                var act => new ConferenceCommand.Do(user, Enum.Parse<ConferenceAct>(act, ignoreCase: true), whom),
            },
            now
        );
    }

    private static string Tell(Conference conference, string command)
    {
        var (parsed, now) = Parse(command);
        return conference.Decide(parsed, now) switch
        {
            { Event: ConferenceEvent.Did did } =>
                $"Did {did.User} {did.Act.ToString().ToLowerInvariant()} {did.Whom}".TrimEnd(),
            { Event: { } happened, Refusal: var refusal } =>
                $"{happened.GetType().Name.Replace("Event", "")} {happened.User}"
                    + (refusal == RoomRefusal.None ? "" : $", {refusal}"),
            { Refusal: not RoomRefusal.None and var refusal } => refusal.ToString(),
            { KnownSeq: > 0 and var seq } => $"known {seq}",
            _ => "nothing",
        };
    }
}
