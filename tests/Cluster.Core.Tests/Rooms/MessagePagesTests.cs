using ActorCluster.ChatRooms;
using ActorCluster.Tests.Storage;

namespace ActorCluster.Tests.Rooms;

public sealed class MessagePagesTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(3_000)]
    public async Task A_page_has_exactly_the_messages_of_its_range_however_far_apart_they_are(int expired)
    {
        var random = new Random(85);
        using var store = new TestStore();
        using var filled = new FilledJournal(store);
        using var journal = new RoomJournal(store.Address);
        foreach (var run in (int[])[1_500, 0, 0, 499, 2_600, 500, 3, 501, 502, 4_000, 0, 1_001])
            await filled.AddAsync(
                "hall",
                [.. Enumerable.Repeat(new LeftEvent("bob"), run), new SaidEvent("ann", "Hi")]
            );
        await filled.AddAsync("hall", Enumerable.Repeat(new LeftEvent("bob"), 2_000));
        store.Execute($"UPDATE ac_journal SET created = -1 WHERE sequence_number <= {expired}");
        var events = filled.Rooms["hall"];
        var messages = events
            .Where(item => item.Event is SaidEvent && item.Seq > expired)
            .Select(item => item.Seq)
            .ToList();

        for (var round = 0; round < 200; round++)
        {
            var (after, last) = (Near(), Near());
            var (limit, newest) = (random.Next(1, 8), round % 2 == 0);
            var inRange = messages.Where(seq => seq > after && seq <= last);

            var page = await journal.MessagesAsync("hall", after, last, limit, newest);

            Assert.Equal(newest ? inRange.TakeLast(limit) : inRange.Take(limit), page.Select(item => item.Seq));
        }

        long Near() =>
            random.Next(2) == 0
                ? random.Next(events.Count + 1)
                : messages[random.Next(messages.Count)] + random.Next(-1, 2);
    }
}
