using ActorCluster.ChatRooms;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Rooms;

public sealed class DraftTests
{
    [Fact]
    public void Whatever_signals_are_lost_or_repeated_a_reader_ends_with_the_text_of_the_room()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var (room, relay, cursor, shown) = (Draft.Empty, new FanoutDrafts(), new DraftCursor(), "");
            for (var version = 1; version <= 30; version++)
            {
                var text =
                    (random.Next(8) == 0 ? room.Text.Replace("😀", "😁", StringComparison.Ordinal) : room.Text)
                    + (random.Next(2) == 0 ? "😀" : "a");
                var piece = Piece.Between(room.Text, text, version);
                Assert.False(ChatNames.HasUnpairedSurrogate(piece.Text));
                room = room.With(piece)!;
                Assert.Equal(text, room.Text);
                for (var copies = random.Next(3); copies > 0; copies--)
                    Deliver(new("r", 1, 1, piece));
            }

            relay.ResetRequests();
            Deliver(new("r", 1, 1, new Piece(room.Version, 0, "")) { IsReminder = true });
            Assert.Equal(room.Text, shown);

            void Deliver(DraftChanged change)
            {
                if (!relay.TryApply(change))
                    relay.TryApply(new("r", 1, 1, new Piece(room.Version, 0, room.Text)));
                if (relay.All.GetValueOrDefault(1) is { } known && cursor.Advance(1, known.Draft.Text) is { } growth)
                    shown = (growth.Replaces ? "" : shown) + growth.Text;
            }
        }
    }

    [Fact]
    public void A_late_signal_does_not_open_a_message_again()
    {
        var relay = new FanoutDrafts();
        relay.RemoveIfEnded(new RoomItem(5, new DeletedEvent("ann", 2), 0));

        relay.TryApply(new DraftChanged("r", MessageSeq: 2, Head: 4, new Piece(1, 0, "secret")));

        Assert.Empty(relay.All);
    }

    [Fact]
    public void A_signal_from_before_a_subscription_is_dropped_since_its_message_may_have_ended()
    {
        var window = new RoomWindow();
        var early = new DraftChanged("r", MessageSeq: 2, Head: 4, new Piece(1, 0, "secret"));
        window.Drafts.TryApply(early);

        window.OnSubscribed(head: 5, count: 1);
        window.Drafts.TryApply(early);

        Assert.Empty(window.Drafts.All);
    }

    [Fact]
    public void A_silent_writer_is_overdue_also_in_a_room_that_was_restored_and_open_messages_are_bounded()
    {
        var (first, room, time) = (new ChatRoom("r"), new ChatRoom("r"), new FakeTimeProvider());
        var say = new SayCommand("ann", "") { IsStreamed = true };
        first.Apply(new CreatedEvent("ann"), 1);
        for (var seq = 2; first.Decide(say).Event is { } opened; seq++)
            first.Apply(opened, seq);
        var (_, manifest, bytes) = RoomWire.Serialize(first.Save([]));
        room.Restore(RoomWire.ReadSnapshot(manifest, bytes));
        var drafts = new RoomDrafts(room, time);
        drafts.RecordStored(2, Draft.Empty);

        Assert.Equal(RoomRefusal.TooManyOpen, room.Decide(say).Refusal);
        Assert.Empty(drafts.Review());
        time.Advance(RoomDrafts.IdleTimeout);
        drafts.Append(new AppendCommand("ann", 2, new Piece(1, Piece.KeepAll, "")));
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(
            Enumerable.Range(3, OpenMessages.PerAuthorMax - 1).Select(seq => (long)seq),
            drafts.Review().Order()
        );
    }
}
