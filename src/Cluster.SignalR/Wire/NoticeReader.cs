using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace ActorCluster.SignalR;

/// <summary>Decodes the notices that <see cref="NoticeWriter"/> encodes.</summary>
internal ref struct NoticeReader
{
    private ReadOnlySpan<byte> _rest;

    /// <summary>
    /// Decodes a notice. Returns null for a kind that only a later version knows. The result does not reference
    /// <paramref name="bytes"/>.
    /// </summary>
    /// <exception cref="InvalidDataException">The bytes are not a valid notice.</exception>
    public static Notice? Decode(ReadOnlySpan<byte> bytes) => new NoticeReader { _rest = bytes }.Read();

    private static InvalidDataException Malformed() => new("A notice of the SignalR backplane is malformed.");

    private Notice? Read() =>
        (NoticeKind)ReadByte() switch
        {
            NoticeKind.Send => new Notice.Send(ReadTarget(), ReadPayloads()),
            NoticeKind.Connected => new Notice.Connected(ReadInt64(), ReadString(), ReadOptionalString()),
            NoticeKind.Disconnected => new Notice.Disconnected(ReadInt64(), ReadString()),
            NoticeKind.GroupChanged => new Notice.GroupChanged(
                ReadInt64(),
                ReadString(),
                ReadString(),
                ReadByte() != 0
            ),
            NoticeKind.SetGroup => new Notice.SetGroup(
                ReadString(),
                ReadInt64(),
                ReadString(),
                ReadString(),
                ReadByte() != 0
            ),
            NoticeKind.Close => new Notice.Close(ReadString(), ReadTarget(), ReadOptionalString()),
            NoticeKind.Invoke => new Notice.Invoke(ReadString(), ReadInt64(), ReadString(), ReadPayloads()),
            NoticeKind.Cancel => new Notice.Cancel(ReadString()),
            NoticeKind.Reply => new Notice.Reply(ReadString(), ReadPayloads().FirstOrDefault(), ReadOptionalString()),
            NoticeKind.Serving => new Notice.Serving(),
            _ => null,
        };

    private Target ReadTarget() =>
        new(ReadInt64(), ReadTargetKind(), ReadStrings())
        {
            Except = ReadStrings() is { Length: > 0 } except ? [.. except] : null,
        };

    private TargetKind ReadTargetKind() =>
        (TargetKind)ReadByte() is <= TargetKind.Connections and var kind ? kind : throw Malformed();

    private Payload[] ReadPayloads()
    {
        var payloads = new Payload[ReadCount()];
        for (var i = 0; i < payloads.Length; i++)
            payloads[i] = new Payload(ReadString(), Take(ReadLength()).ToArray());
        return payloads;
    }

    private string[] ReadStrings()
    {
        var texts = ReadCount() is > 0 and var count ? new string[count] : [];
        for (var i = 0; i < texts.Length; i++)
            texts[i] = ReadString();
        return texts;
    }

    private string ReadString() => ReadOptionalString() ?? throw Malformed();

    private string? ReadOptionalString()
    {
        var length = ReadLength();
        return length == -1 ? null : new(MemoryMarshal.Cast<byte, char>(Take(2L * length)));
    }

    /// <summary>
    /// Reads the length of a list. Each element takes at least four bytes, which limits the allocation for a corrupt
    /// count.
    /// </summary>
    private int ReadCount()
    {
        var count = ReadLength();
        if (count < 0 || count > _rest.Length / sizeof(int))
            throw Malformed();
        return count;
    }

    private int ReadLength() => BinaryPrimitives.ReadInt32LittleEndian(Take(sizeof(int)));

    private long ReadInt64() => BinaryPrimitives.ReadInt64LittleEndian(Take(sizeof(long)));

    private byte ReadByte() => Take(1)[0];

    private ReadOnlySpan<byte> Take(long length)
    {
        if (length < 0 || length > _rest.Length)
            throw Malformed();
        var taken = _rest[..(int)length];
        _rest = _rest[(int)length..];
        return taken;
    }
}
