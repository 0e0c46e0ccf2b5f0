using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Tests.Persistence;

namespace ActorCluster.Tests.Conferences;

public sealed class ConferenceStateTests
{
    [Fact]
    public async Task The_largest_conference_crosses_a_link_in_frames_of_the_default_size()
    {
        var memory = new RoomMemory(new Conference());
        var names = Enumerable.Range(0, 2_000).Select(i => $"{i:0000}{new string('山', 60)}").ToList();
        Run(memory, new ConferenceCommand.Schedule("ann", new() { HasLobby = true }));
        Run(
            memory,
            new ConferenceCommand.Place(new MediaPlace("home", 1, new string('x', 8_000)) { HasRelays = true })
        );
        foreach (var name in names.Take(1_000))
        {
            Run(memory, new ConferenceCommand.Do("ann", ConferenceAct.Invite, name));
            Run(memory, new JoinCommand(name) { Device = ulong.MaxValue });
            Run(
                memory,
                new ConferenceCommand.Assign(
                    name,
                    "a branch office",
                    new MediaPlace("a node in that office", long.MaxValue, "")
                )
            );
        }
        foreach (var name in names.Skip(1_000))
            Run(memory, new JoinCommand(name));

        var whole = await RoomStates.ReadAsync(part =>
        {
            var answer = new CallReplies([new CallReply(1, memory.StatusOf("", withState: true, part))]);
            var type = WireSamples.Types.Single(type => type.Type == answer.GetType());
            var bytes = type.Write(answer);
            Assert.InRange(bytes.Length, 1, FrameBudget.Bytes);
            return Task.FromResult(
                (MembershipStatus)((CallReplies)type.Read(type.ManifestOf(answer), bytes)).Items[0].Result!
            );
        });

        Assert.Equal(memory.StatusOf("", withState: true).Conference!.Participants, whole.Conference!.Participants);
        Assert.Equal(["ann", .. names], whole.Conference!.Participants.Select(person => person.Name));
    }

    [Theory]
    [InlineData("bob", false, "ann bob eve")]
    [InlineData("ann", false, "ann eve")]
    [InlineData("", false, "ann bob eve kim")]
    [InlineData("bob", true, "bob")]
    public void Only_the_application_gets_the_names_of_an_audience(string asker, bool isOwn, string names)
    {
        var memory = new RoomMemory(new Conference());
        Run(memory, new ConferenceCommand.Schedule("ann", new() { IsWebinar = true, HasLobby = false }));
        foreach (var user in (string[])["bob", "eve", "kim"])
            Run(memory, new JoinCommand(user));
        Run(memory, new ConferenceCommand.Do("eve", ConferenceAct.Hand));

        var state = memory.StatusOf(asker, withState: true, new StatePart(isOwn, "")).Conference!;

        Assert.Equal(names, string.Join(' ', state.Participants.Select(person => person.Name)));
    }

    private static void Run(RoomMemory memory, RoomCommand command) => Assert.NotNull(memory.HandleOwn(command, 0));
}
