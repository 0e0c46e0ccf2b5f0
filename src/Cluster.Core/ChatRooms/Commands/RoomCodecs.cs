using System.Reflection;
using Google.Protobuf;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The codecs of all commands, events and room states, whether or not this node hosts their kind of room.
/// </summary>
/// <remarks>
/// A codec writes only the fields of its own type; <see cref="RoomWire"/> and <see cref="RoomLinkContents"/> add the common
/// ones. All commands share one Protocol Buffers message, and so do all events, so a codec may use general fields such
/// as <c>TargetSeq</c> (a number) and <c>Off</c> (a flag) for its own values. Command numbers and manifests never
/// change.
/// </remarks>
internal sealed class RoomCodecs
{
    private readonly Dictionary<Type, CommandCodec> _commands = [];
    private readonly Dictionary<int, CommandCodec> _commandsByKind = [];
    private readonly Dictionary<Type, EventCodec> _events = [];
    private readonly Dictionary<string, EventCodec> _eventsByManifest = new(StringComparer.Ordinal);
    private readonly Dictionary<Type, StateCodec> _states = [];
    private readonly Dictionary<string, StateCodec> _statesByManifest = new(StringComparer.Ordinal);
    private readonly Dictionary<Type, string> _webhookTypes = [];
    private readonly Dictionary<string, Func<string, EventFacts, RoomEvent?>> _archiveReaders = [];

    private RoomCodecs()
    {
        foreach (var codec in typeof(RoomCodecs).Assembly.GetCustomAttributes<RoomCodecAttribute>())
            codec.Create().Register(this);
    }

    public static RoomCodecs All { get; } = new();

    public IEnumerable<string> WebhookTypes => _webhookTypes.Values;

    public IEnumerable<string> EventManifests => _eventsByManifest.Keys;

    /// <summary>Registers a command.</summary>
    /// <param name="kind">The command's number on the wire.</param>
    /// <param name="name">The command's name in traces and metrics.</param>
    /// <param name="write">Writes the command's own fields.</param>
    /// <param name="read">Reads the command.</param>
    public void Command<T>(int kind, string name, Func<T, Wire.RoomCall> write, Func<Wire.RoomCall, T> read)
        where T : RoomCommand
    {
        var codec = new CommandCodec(kind, name, command => write((T)command), read);
        _commands.Add(typeof(T), codec);
        _commandsByKind.Add(kind, codec);
    }

    public void Event<T>(string manifest, Func<T, Wire.RoomEvent> write, Func<Wire.RoomEvent, T> read)
        where T : RoomEvent
    {
        var codec = new EventCodec(manifest, roomEvent => write((T)roomEvent), read);
        _events.Add(typeof(T), codec);
        _eventsByManifest.Add(manifest, codec);
    }

    /// <summary>Says how an event looks outside the journal, besides its <see cref="RoomEvent.Describe"/>.</summary>
    /// <param name="webhook">Its type in webhooks; null for <c>room.changed</c>, or <c>conference.changed</c>.</param>
    /// <param name="archive">Its <see cref="RoomEvent.Kind"/>, for an event that archives can bring.</param>
    /// <param name="read">
    /// Makes it from the user and the facts of an archive's entry. It returns null if the entry is to be left out, as
    /// when its <see cref="EventFacts.MessageSeq"/> is 0 because that message was not imported.
    /// </param>
    public void Look<T>(string? webhook = null, string? archive = null, Func<string, EventFacts, T?>? read = null)
        where T : RoomEvent
    {
        if (webhook is not null)
            _webhookTypes.Add(typeof(T), webhook);
        if (archive is not null)
            _archiveReaders.Add(archive, read ?? throw new ArgumentNullException(nameof(read)));
    }

    public string? WebhookTypeOf(RoomEvent roomEvent) => _webhookTypes.GetValueOrDefault(roomEvent.GetType());

    public Func<string, EventFacts, RoomEvent?>? ArchiveReaderOf(string kind) =>
        _archiveReaders.GetValueOrDefault(kind);

    public void State<T>(string manifest, Func<T, ByteString> write, Func<ByteString, T> read)
        where T : class, IRoomState
    {
        var codec = new StateCodec(manifest, state => write((T)state), read);
        _states.Add(typeof(T), codec);
        _statesByManifest.Add(manifest, codec);
    }

    public CommandCodec Of(RoomCommand command) =>
        _commands.GetValueOrDefault(command.GetType()) ?? throw Unregistered(command);

    public EventCodec Of(RoomEvent roomEvent) =>
        _events.GetValueOrDefault(roomEvent.GetType()) ?? throw Unregistered(roomEvent);

    public StateCodec Of(IRoomState state) => _states.GetValueOrDefault(state.GetType()) ?? throw Unregistered(state);

    public CommandCodec OfCommand(int kind) =>
        _commandsByKind.GetValueOrDefault(kind) ?? throw FromNewerRelease($"command {kind}");

    public EventCodec OfEvent(string manifest) =>
        _eventsByManifest.GetValueOrDefault(manifest) ?? throw FromNewerRelease($"event '{manifest}'");

    public StateCodec OfState(string manifest) =>
        _statesByManifest.GetValueOrDefault(manifest) ?? throw FromNewerRelease($"state '{manifest}'");

    private static InvalidOperationException Unregistered(object value) =>
        new($"No codec is registered for {value.GetType().Name}.");

    private static InvalidDataException FromNewerRelease(string description) =>
        new($"This release does not know the room {description}; update this node.");

    internal sealed record CommandCodec(
        int Kind,
        string Name,
        Func<RoomCommand, Wire.RoomCall> Write,
        Func<Wire.RoomCall, RoomCommand> Read
    );

    internal sealed record EventCodec(
        string Manifest,
        Func<RoomEvent, Wire.RoomEvent> Write,
        Func<Wire.RoomEvent, RoomEvent> Read
    );

    internal sealed record StateCodec(
        string Manifest,
        Func<IRoomState, ByteString> Write,
        Func<ByteString, IRoomState> Read
    );
}
