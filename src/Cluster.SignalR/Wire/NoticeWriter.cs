using System.Buffers;
using System.Buffers.Binary;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace ActorCluster.SignalR;

/// <summary>The first byte of an encoded notice. A number never changes its meaning.</summary>
internal enum NoticeKind : byte
{
    Connected = 1,
    Disconnected = 2,
    GroupChanged = 3,
    Send = 4,
    SetGroup = 5,
    Close = 6,
    Invoke = 7,
    Cancel = 8,
    Reply = 9,
    Serving = 10,
}

/// <summary>
/// Encodes notices. The private methods each append one field and return the writer. Not thread-safe.
/// </summary>
/// <remarks>
/// Numbers are little-endian. Texts, byte strings and lists have a 32-bit length, which is -1 for null. Texts are
/// UTF-16, because UTF-8 would give two group names with lone surrogates the same bytes. A later version may append
/// fields.
/// </remarks>
internal sealed class NoticeWriter
{
    // A buffer that has grown beyond this size is replaced before the next notice.
    private const int RetainedBytes = 64 * 1024;

    private ArrayBufferWriter<byte> _buffer = new();

    /// <summary>Encodes a notice. The result is valid until the next call.</summary>
    public ReadOnlySpan<byte> Encode(Notice notice)
    {
        if (_buffer.Capacity > RetainedBytes)
            _buffer = new();
        _buffer.ResetWrittenCount();
        _ = notice switch
        {
            Notice.Send n => Kind(NoticeKind.Send).Target(n.Target).Payloads(n.Payloads),
            Notice.Connected n => Kind(NoticeKind.Connected).Long(n.Hub).Text(n.Connection).Text(n.User),
            Notice.Disconnected n => Kind(NoticeKind.Disconnected).Long(n.Hub).Text(n.Connection),
            Notice.GroupChanged n => Kind(NoticeKind.GroupChanged)
                .Long(n.Hub)
                .Text(n.Connection)
                .Text(n.Group)
                .Flag(n.IsMember),
            Notice.SetGroup n => Kind(NoticeKind.SetGroup)
                .Text(n.Call)
                .Long(n.Hub)
                .Text(n.Connection)
                .Text(n.Group)
                .Flag(n.IsMember),
            Notice.Close n => Kind(NoticeKind.Close).Text(n.Call).Target(n.Target).Text(n.Reason),
            Notice.Invoke n => Kind(NoticeKind.Invoke).Text(n.Call).Long(n.Hub).Text(n.Connection).Payloads(n.Payloads),
            Notice.Cancel n => Kind(NoticeKind.Cancel).Text(n.Call),
            Notice.Reply n => Kind(NoticeKind.Reply)
                .Text(n.Call)
                .Payloads(n.Completion is null ? [] : [n.Completion])
                .Text(n.Failure),
            Notice.Serving => Kind(NoticeKind.Serving),
            _ => throw new UnreachableException($"{notice.GetType().Name} has no encoding."),
        };
        return _buffer.WrittenSpan;
    }

    private NoticeWriter Kind(NoticeKind kind) => Raw([(byte)kind]);

    private NoticeWriter Flag(bool value) => Raw([value ? (byte)1 : (byte)0]);

    private NoticeWriter Target(Target target) =>
        Long(target.Hub).Raw([(byte)target.Kind]).Texts(target.Names).Texts(target.Except ?? []);

    private NoticeWriter Text(string? text) =>
        text is null ? Length(-1) : Length(text.Length).Raw(MemoryMarshal.AsBytes(text.AsSpan()));

    private NoticeWriter Texts(IReadOnlyCollection<string> texts)
    {
        Length(texts.Count);
        foreach (var text in texts)
            Text(text);
        return this;
    }

    private NoticeWriter Payloads(Payload[] payloads)
    {
        Length(payloads.Length);
        foreach (var payload in payloads)
            Text(payload.Protocol).Length(payload.Bytes.Length).Raw(payload.Bytes.Span);
        return this;
    }

    private NoticeWriter Length(int value)
    {
        BinaryPrimitives.WriteInt32LittleEndian(_buffer.GetSpan(sizeof(int)), value);
        _buffer.Advance(sizeof(int));
        return this;
    }

    private NoticeWriter Long(long value)
    {
        BinaryPrimitives.WriteInt64LittleEndian(_buffer.GetSpan(sizeof(long)), value);
        _buffer.Advance(sizeof(long));
        return this;
    }

    private NoticeWriter Raw(ReadOnlySpan<byte> bytes)
    {
        _buffer.Write(bytes);
        return this;
    }
}
