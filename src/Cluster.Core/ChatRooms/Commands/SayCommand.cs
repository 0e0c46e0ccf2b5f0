using System.Collections.Frozen;
using ActorCluster.Entities;

[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.SayCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>Posts a message. The user must be a member, or empty for a system message.</summary>
internal sealed record SayCommand(string User, string Text) : RoomCommand(User)
{
    /// <summary>The sequence number of the message that this one replies to; 0 for none.</summary>
    public long Reply { get; init; }

    /// <inheritdoc cref="ChatRooms.ChatMessage.Answers" />
    public long Answers { get; init; }

    /// <summary>Whether a reply is also shown in the room by clients that keep threads apart.</summary>
    public bool IsInRoom { get; init; }

    /// <summary>Whether <see cref="Reply"/> names an event that is no message. The room's actor looks it up.</summary>
    public bool RepliesToOtherEvent { get; init; }

    /// <summary>The ids of the attached files, without duplicates.</summary>
    public IReadOnlyList<string> Files { get; init; } = [];

    /// <summary>The thumbnails of some of <see cref="Files"/>, by their ids.</summary>
    public IReadOnlyDictionary<string, Thumbnail> Thumbnails { get; init; } = FrozenDictionary<string, Thumbnail>.Empty;

    /// <summary>Those of <see cref="Files"/> that the user may attach. The room's actor looks them up.</summary>
    public IReadOnlyList<RoomFile> AttachableFiles { get; init; } = [];

    /// <summary>The application's name for the meaning of <see cref="Data"/>; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>The application's data as compact JSON (see <see cref="CustomData"/>); empty for none.</summary>
    public string Data { get; init; } = "";

    /// <summary>
    /// Whether the message is streamed: the text is only its beginning, and it stays open for further pieces.
    /// </summary>
    public bool IsStreamed { get; init; }

    /// <inheritdoc cref="EntityCall.Claim" />
    public EffectClaim? Claim { get; init; }

    public bool IsSystem => User.Length == 0;

    /// <summary>It omits <see cref="Answers"/>, as the stored fingerprints do.</summary>
    public override uint ContentFingerprint =>
        ComputeFingerprint(
            IsStreamed ? "stream" : "say",
            Text,
            HasData ? $"{string.Concat(Files)}\n{Type}\n{Data}" : string.Concat(Files),
            Reply
        );

    public override int TextLength =>
        Text.Length
        + Type.Length
        + Data.Length
        + (Files.Count == 0 ? 0 : Files.Sum(id => id.Length))
        + Thumbnails.Sum(entry => entry.Key.Length + entry.Value.Id.Length);

    public override RoomEffects Effects => RoomEffects.Speak;

    private bool HasData => Type.Length + Data.Length > 0;

    public override Rejection? Validate(RoomKind kind) =>
        Rejection.ValidateText(Text, "text")
        ?? CustomData.Validate(Type, Data)
        ?? ValidateAnswers()
        ?? (Files.Count == 0 ? null : ValidateFiles(kind))
        ?? (IsStreamed ? ValidateStream(kind) : null);

    /// <summary>Creates the event for a message that the room has accepted.</summary>
    public SaidEvent ToEvent() =>
        new(User, Text)
        {
            Reply = Reply,
            Answers = Answers,
            IsInRoom = IsInRoom && Reply > 0,
            Files = AttachableFiles,
            Type = Type,
            Data = Data,
            Stream = IsStreamed ? StreamState.Open : StreamState.None,
        };

    private static Rejection? ValidateStream(RoomKind kind) =>
        RoomTraits.Of(kind) is { HasPlainMessages: true } plain
            ? Rejection.Invalid("room", $"There are no streamed messages in a {plain.Noun}.")
            : null;

    private Rejection? ValidateAnswers() =>
        Answers != 0 && (Reply == 0 || Answers < Reply)
            ? Rejection.Invalid("answers", "answers must name a message of the thread that begins with reply.")
            : null;

    private Rejection? ValidateFiles(RoomKind kind)
    {
        if (RoomTraits.Of(kind) is { HasPlainMessages: true } plain)
            return Rejection.Invalid("files", $"There are no files in a {plain.Noun}.");
        var areValid =
            Files.Count <= RoomFile.PerMessageMax
            && Files.All(RoomFile.IsId)
            && Files.Distinct(StringComparer.Ordinal).Count() == Files.Count;
        return !areValid
            ? Rejection.Invalid(
                "files",
                $"files must list the ids of at most {RoomFile.PerMessageMax} files, without duplicates."
            )
            : null;
    }
}

/// <summary>
/// A message. Its row in the journal is rewritten by each later change, so it holds the current state.
/// </summary>
internal sealed record SaidEvent(string User, string Text) : RoomEvent(User)
{
    /// <inheritdoc cref="SayCommand.Reply" />
    public long Reply { get; init; }

    /// <inheritdoc cref="ChatRooms.ChatMessage.Answers" />
    public long Answers { get; init; }

    /// <inheritdoc cref="SayCommand.IsInRoom" />
    public bool IsInRoom { get; init; }

    /// <summary>The sequence number of the event that last set the text; 0 if the message was never edited.</summary>
    public long EditedBy { get; init; }

    public bool IsDeleted { get; init; }

    /// <summary>
    /// The state of a streamed message. While it is open, the text is only its beginning; the rest is in its
    /// <see cref="Draft"/>.
    /// </summary>
    public StreamState Stream { get; init; }

    /// <summary>The sequence number of the event that ended its stream; 0 for none.</summary>
    public long EndedBy { get; init; }

    /// <summary>The reactions, one for each emoji, the earliest first.</summary>
    public IReadOnlyList<Reaction> Reactions { get; init; } = [];

    /// <summary>The attached files, in the order in which the sender gave them.</summary>
    public IReadOnlyList<RoomFile> Files { get; init; } = [];

    /// <summary>The application's name for the meaning of <see cref="Data"/>; empty for none.</summary>
    public string Type { get; init; } = "";

    /// <summary>The application's data as compact JSON (see <see cref="CustomData"/>); empty for none.</summary>
    public string Data { get; init; } = "";

    public override string Kind => "message";

    /// <summary>The message that this one answers, or else the first of its thread; 0 for none.</summary>
    public long Target => Math.Max(Reply, Answers);

    public override int TextLength =>
        Text.Length
        + Type.Length
        + Data.Length
        + (
            Files.Count == 0
                ? 0
                : Files.Sum(file =>
                    file.Id.Length + file.Name.Length + file.Type.Length + (file.Thumbnail?.Id.Length ?? 0)
                )
        );

    public override EventFacts Describe() =>
        new(RoomEntryKind.Said)
        {
            Text = Text,
            IsSystem = User.Length == 0,
            Type = Type,
            Data = Data,
            Reply = Reply,
            Answers = Answers,
            IsInRoom = IsInRoom,
            IsDeleted = IsDeleted,
            IsEdited = EditedBy > EndedBy && !IsDeleted,
            Stream = Stream,
            EndedBy = IsDeleted ? 0 : EndedBy,
            Files = Files,
            Reactions = Reactions,
        };
}

internal sealed class SayCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<SayCommand>(
            3,
            "Say",
            say =>
                new()
                {
                    Text = say.Text,
                    TargetSeq = say.Reply,
                    Answers = say.Answers,
                    InRoom = say.IsInRoom,
                    Files = { say.Files },
                    Thumbnails = { say.Thumbnails.Select(entry => ToWire(entry.Key, entry.Value)) },
                    Type = say.Type,
                    Data = say.Data,
                    Claim = JsonWire.ToWire(say.Claim),
                    Stream = (int)(say.IsStreamed ? StreamState.Open : StreamState.None),
                },
            wire =>
                new(wire.User, wire.Text)
                {
                    Reply = wire.TargetSeq,
                    Answers = wire.Answers,
                    IsStreamed = wire.Stream != 0,
                    Claim = JsonWire.From(wire.Claim),
                    IsInRoom = wire.InRoom,
                    Files = wire.Files.Count == 0 ? [] : [.. wire.Files],
                    Thumbnails =
                        wire.Thumbnails.Count == 0
                            ? FrozenDictionary<string, Thumbnail>.Empty
                            : wire.Thumbnails.ToFrozenDictionary(file => file.Id, file => ThumbnailOf(file)!),
                    Type = wire.Type,
                    Data = wire.Data,
                }
        );
        codecs.Look<SaidEvent>(webhook: "message.sent");
        codecs.Event<SaidEvent>(RoomWire.Message, Write, Read);
    }

    private static Wire.RoomEvent Write(SaidEvent message)
    {
        var wire = new Wire.RoomEvent
        {
            TargetSeq = message.Reply,
            Answers = message.Answers,
            InRoom = message.IsInRoom,
            EditedBy = message.EditedBy,
            Deleted = message.IsDeleted,
            Type = message.Type,
            Data = message.Data,
        };
        wire.Stream = (int)message.Stream;
        wire.EndedBy = message.EndedBy;
        if (message.Text.Length > 0)
            wire.Text = message.Text;
        foreach (var (emoji, users) in message.Reactions)
            wire.Reactions.Add(new Wire.RoomEvent.Types.Reaction { Emoji = emoji, Users = { users } });
        foreach (var file in message.Files)
        {
            var entry = ToWire(file.Id, file.Thumbnail);
            entry.Name = file.Name;
            entry.Type = file.Type;
            entry.Bytes = file.Bytes;
            wire.Files.Add(entry);
        }
        return wire;
    }

    private static Wire.RoomEvent.Types.File ToWire(string id, Thumbnail? thumbnail) =>
        new()
        {
            Id = id,
            Thumbnail = thumbnail?.Id ?? "",
            Width = thumbnail?.Width ?? 0,
            Height = thumbnail?.Height ?? 0,
        };

    private static Thumbnail? ThumbnailOf(Wire.RoomEvent.Types.File file) =>
        file.Thumbnail.Length == 0 ? null : new(file.Thumbnail, file.Width, file.Height);

    private static RoomFile FileOf(Wire.RoomEvent.Types.File file) =>
        new(file.Id, file.Name, file.Type, file.Bytes) { Thumbnail = ThumbnailOf(file) };

    private static SaidEvent Read(Wire.RoomEvent wire) =>
        new(wire.User, wire.Text)
        {
            Reply = wire.TargetSeq,
            Answers = wire.Answers,
            IsInRoom = wire.InRoom,
            EditedBy = wire.EditedBy,
            IsDeleted = wire.Deleted,
            Stream = (StreamState)wire.Stream,
            EndedBy = wire.EndedBy,
            Type = wire.Type,
            Data = wire.Data,
            Reactions =
                wire.Reactions.Count == 0 ? [] : [.. wire.Reactions.Select(r => new Reaction(r.Emoji, [.. r.Users]))],
            Files = wire.Files.Count == 0 ? [] : [.. wire.Files.Select(FileOf)],
        };
}
