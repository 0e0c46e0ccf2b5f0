using ActorCluster.ChatRooms;

namespace ActorCluster.Tests.Assistants;

internal static class Questions
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(60);

    public static Task<RoomEntry> AskAsync(IChatRooms rooms, string room, string user, string text) =>
        AskAsync(rooms, room, user, new ChatMessage(text));

    public static async Task<RoomEntry> AskAsync(IChatRooms rooms, string room, string user, ChatMessage question) =>
        await AnswerToAsync(rooms, room, (await rooms.SendAsync(room, user, question)).Seq);

    public static async Task<RoomEntry> AnswerToAsync(IChatRooms rooms, string room, long asked)
    {
        var answer = await rooms
            .ListenAsync(room, asked)
            .FirstAsync(entry => entry.Answers == asked)
            .AsTask()
            .WaitAsync(s_timeout);
        return await rooms.WatchMessageAsync(room, answer.Seq).LastAsync().AsTask().WaitAsync(s_timeout);
    }
}
