using System.Text.Json;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The base class for decorators of <see cref="IChatRooms"/>. It forwards every member to another instance, including
/// members that later versions add.
/// </summary>
/// <remarks>
/// Each member forwards only to the member of the same name. To see all messages, override <see cref="SayAsync"/>,
/// <see cref="SendAsync"/>, <see cref="StreamAsync"/> and <see cref="PostSystemMessageAsync"/>. Commands of the
/// gateway's clients do not pass through <see cref="IChatRooms"/>.
/// </remarks>
public abstract class DelegatingChatRooms : IChatRooms
{
    /// <summary>Creates a decorator.</summary>
    /// <param name="inner">Receives the calls. This object does not dispose it.</param>
    protected DelegatingChatRooms(IChatRooms inner)
    {
        ArgumentNullException.ThrowIfNull(inner);
        Inner = inner;
    }

    /// <summary>The decorated service.</summary>
    protected IChatRooms Inner { get; }

    /// <inheritdoc />
    public virtual Task<RoomReply> CreateAsync(
        string room,
        string user,
        string title = "",
        string topic = "",
        CancellationToken cancel = default
    ) => Inner.CreateAsync(room, user, title, topic, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> JoinAsync(string room, string user, CancellationToken cancel = default) =>
        Inner.JoinAsync(room, user, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> LeaveAsync(string room, string user, CancellationToken cancel = default) =>
        Inner.LeaveAsync(room, user, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> SayAsync(
        string room,
        string user,
        string text,
        Guid? once = null,
        CancellationToken cancel = default
    ) => Inner.SayAsync(room, user, text, once, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> DoAsync(
        string room,
        string user,
        RoomAct act,
        string? whom = null,
        string text = "",
        bool isAdmin = false,
        CancellationToken cancel = default
    ) => Inner.DoAsync(room, user, act, whom, text, isAdmin, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> EditAsync(
        string room,
        string user,
        long seq,
        string text,
        CancellationToken cancel = default
    ) => Inner.EditAsync(room, user, seq, text, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> DeleteAsync(
        string room,
        string user,
        long seq,
        CancellationToken cancel = default
    ) => Inner.DeleteAsync(room, user, seq, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> ReactAsync(
        string room,
        string user,
        long seq,
        string emoji,
        bool isOff = false,
        CancellationToken cancel = default
    ) => Inner.ReactAsync(room, user, seq, emoji, isOff, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<OwnRoom>> RoomsOfAsync(string user, CancellationToken cancel = default) =>
        Inner.RoomsOfAsync(user, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<FoundMessage>> SearchAsync(
        string user,
        string text,
        int limit = 20,
        CancellationToken cancel = default
    ) => Inner.SearchAsync(user, text, limit, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<string>> MembersAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    ) => Inner.MembersAsync(room, behind, limit, cancel);

    /// <inheritdoc />
    public virtual Task ReadUpToAsync(string room, string user, long seq, CancellationToken cancel = default) =>
        Inner.ReadUpToAsync(room, user, seq, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<RoomEntry>> HistoryAsync(
        string room,
        long after = 0,
        int limit = 100,
        CancellationToken cancel = default
    ) => Inner.HistoryAsync(room, after, limit, cancel);

    /// <inheritdoc />
    public virtual IAsyncEnumerable<RoomEntry> ListenAsync(
        string room,
        long? after = null,
        CancellationToken cancel = default
    ) => Inner.ListenAsync(room, after, cancel);

    /// <inheritdoc />
    public virtual Task<bool> IsMemberAsync(string room, string user, CancellationToken cancel = default) =>
        Inner.IsMemberAsync(room, user, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> PinMessageAsync(
        string room,
        string user,
        long seq,
        CancellationToken cancel = default
    ) => Inner.PinMessageAsync(room, user, seq, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> UnpinMessageAsync(
        string room,
        string user,
        long seq,
        CancellationToken cancel = default
    ) => Inner.UnpinMessageAsync(room, user, seq, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<RoomEntry>> PinnedMessagesAsync(
        string room,
        CancellationToken cancel = default
    ) => Inner.PinnedMessagesAsync(room, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> SendAsync(
        string room,
        string user,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    ) => Inner.SendAsync(room, user, message, once, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> PostSystemMessageAsync(
        string room,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    ) => Inner.PostSystemMessageAsync(room, message, once, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> EditWithDataAsync(
        string room,
        string user,
        long seq,
        string text,
        JsonElement data,
        CancellationToken cancel = default
    ) => Inner.EditWithDataAsync(room, user, seq, text, data, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> SetDataAsync(
        string room,
        string user,
        string type,
        JsonElement? data,
        bool isAdmin = false,
        CancellationToken cancel = default
    ) => Inner.SetDataAsync(room, user, type, data, isAdmin, cancel);

    /// <inheritdoc />
    public virtual Task<RoomInfo?> InfoAsync(string room, CancellationToken cancel = default) =>
        Inner.InfoAsync(room, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<RoomInfo>> ListAsync(
        string after = "",
        int limit = 100,
        CancellationToken cancel = default
    ) => Inner.ListAsync(after, limit, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<RoomEntry>> HistoryBeforeAsync(
        string room,
        long before = long.MaxValue,
        int limit = 100,
        CancellationToken cancel = default
    ) => Inner.HistoryBeforeAsync(room, before, limit, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<RoomEntry>> SearchRoomAsync(
        string room,
        string text,
        long before = 0,
        int limit = 20,
        CancellationToken cancel = default
    ) => Inner.SearchRoomAsync(room, text, before, limit, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<MemberRole>> RolesAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    ) => Inner.RolesAsync(room, behind, limit, cancel);

    /// <inheritdoc />
    public virtual Task TypingAsync(string room, string user, CancellationToken cancel = default) =>
        Inner.TypingAsync(room, user, cancel);

    /// <inheritdoc />
    public virtual Task<MessageFile> UploadAsync(
        string room,
        string user,
        string name,
        ReadOnlyMemory<byte> content,
        CancellationToken cancel = default
    ) => Inner.UploadAsync(room, user, name, content, cancel);

    /// <inheritdoc />
    public virtual Task<MessageFile> UploadFromAsync(
        string room,
        string user,
        string name,
        Stream content,
        long length,
        CancellationToken cancel = default
    ) => Inner.UploadFromAsync(room, user, name, content, length, cancel);

    /// <inheritdoc />
    public virtual Task<Stream?> OpenFileAsync(
        string room,
        string fileId,
        long offset = 0,
        CancellationToken cancel = default
    ) => Inner.OpenFileAsync(room, fileId, offset, cancel);

    /// <inheritdoc />
    public virtual Task<byte[]?> DownloadAsync(string room, string fileId, CancellationToken cancel = default) =>
        Inner.DownloadAsync(room, fileId, cancel);

    /// <inheritdoc />
    public virtual Task<SearchResult> FindMessagesAsync(
        string user,
        SearchQuery query,
        CancellationToken cancel = default
    ) => Inner.FindMessagesAsync(user, query, cancel);

    /// <inheritdoc />
    public virtual Task<SearchResult> MentionsOfAsync(
        string user,
        long before = 0,
        int limit = 20,
        CancellationToken cancel = default
    ) => Inner.MentionsOfAsync(user, before, limit, cancel);

    /// <inheritdoc />
    public virtual Task<DirectoryPage> DirectoryAsync(
        string text = "",
        string after = "",
        int limit = 50,
        CancellationToken cancel = default
    ) => Inner.DirectoryAsync(text, after, limit, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<string>> InvitedAsync(
        string room,
        string behind = "",
        int limit = 100,
        CancellationToken cancel = default
    ) => Inner.InvitedAsync(room, behind, limit, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> BlockAsync(
        string user,
        string other,
        bool isOff = false,
        CancellationToken cancel = default
    ) => Inner.BlockAsync(user, other, isOff, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<string>> BlockedAsync(string user, CancellationToken cancel = default) =>
        Inner.BlockedAsync(user, cancel);

    /// <inheritdoc />
    public virtual Task<StreamResult> StreamAsync(
        string room,
        string user,
        IAsyncEnumerable<string> pieces,
        StreamOptions? options = null,
        CancellationToken cancel = default
    ) => Inner.StreamAsync(room, user, pieces, options, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> StopMessageAsync(
        string room,
        string user,
        long seq,
        CancellationToken cancel = default
    ) => Inner.StopMessageAsync(room, user, seq, cancel);

    /// <inheritdoc />
    public virtual IAsyncEnumerable<RoomEntry> WatchMessageAsync(
        string room,
        long seq,
        CancellationToken cancel = default
    ) => Inner.WatchMessageAsync(room, seq, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<RoomEntry>> MessagesAsync(
        string room,
        long before = long.MaxValue,
        int limit = 100,
        string? reader = null,
        CancellationToken cancel = default
    ) => Inner.MessagesAsync(room, before, limit, reader, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> EditSystemMessageAsync(
        string room,
        long seq,
        string text,
        JsonElement? data = null,
        CancellationToken cancel = default
    ) => Inner.EditSystemMessageAsync(room, seq, text, data, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> CreateWithHistoryAsync(
        string room,
        string user,
        string title = "",
        string topic = "",
        CancellationToken cancel = default
    ) => Inner.CreateWithHistoryAsync(room, user, title, topic, cancel);

    /// <inheritdoc />
    public virtual Task<RoomReply> DeleteRoomAsync(
        string room,
        string user,
        bool isAdmin = false,
        CancellationToken cancel = default
    ) => Inner.DeleteRoomAsync(room, user, isAdmin, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<OwnRoom>> InboxOfAsync(string user, CancellationToken cancel = default) =>
        Inner.InboxOfAsync(user, cancel);

    /// <inheritdoc />
    public virtual Task<IReadOnlyList<ReadReceipt>> ReceiptsAsync(string room, CancellationToken cancel = default) =>
        Inner.ReceiptsAsync(room, cancel);

    /// <inheritdoc />
    public virtual Task SetNotifyAsync(
        string room,
        string user,
        NotifyLevel level,
        CancellationToken cancel = default
    ) => Inner.SetNotifyAsync(room, user, level, cancel);

    /// <inheritdoc />
    public virtual Task MuteAsync(
        string room,
        string user,
        DateTimeOffset? until,
        CancellationToken cancel = default
    ) => Inner.MuteAsync(room, user, until, cancel);
}
