using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace ActorCluster.SignalR;

/// <summary>Decodes what <see cref="NoticeWriter"/> has encoded.</summary>
internal ref struct NoticeReader
{
    private ReadOnlySpan<byte> _rest;

    /// <summary>Null for a kind of a later version. The result does not refer to <paramref name="bytes"/>.</summary>
    /// <exception cref="InvalidDataException">The bytes are no notice.</exception>
    public static Notice? Decode(ReadOnlySpan<byte> bytes) => new NoticeReader { _rest = bytes }.Read();

    private static InvalidDataException Malformed() => new("A notice of the SignalR backplane is malformed.");

    private Notice? Read() =>
        (NoticeKind)Byte() switch
        {
            NoticeKind.Send => new Notice.Send(Target(), Forms()),
            NoticeKind.Connected => new Notice.Connected(Long(), Text(), OptionalText()),
            NoticeKind.Disconnected => new Notice.Disconnected(Long(), Text()),
            NoticeKind.Grouped => new Notice.Grouped(Long(), Text(), Text(), Byte() != 0),
            NoticeKind.SetGroup => new Notice.SetGroup(Text(), Long(), Text(), Text(), Byte() != 0),
            NoticeKind.Close => new Notice.Close(Text(), Target(), OptionalText()),
            NoticeKind.Invoke => new Notice.Invoke(Text(), Long(), Text(), Forms()),
            NoticeKind.Cancel => new Notice.Cancel(Text()),
            NoticeKind.Reply => new Notice.Reply(Text(), Forms().FirstOrDefault(), OptionalText()),
            NoticeKind.Serving => new Notice.Serving(),
            _ => null,
        };

    private Target Target() =>
        new(Long(), Kind(), Texts()) { Except = Texts() is { Length: > 0 } except ? [.. except] : null };

    private TargetKind Kind() =>
        (TargetKind)Byte() is <= TargetKind.Connections and var kind ? kind : throw Malformed();

    private Payload[] Forms()
    {
        var forms = new Payload[Count()];
        for (var i = 0; i < forms.Length; i++)
            forms[i] = new Payload(Text(), Take(Length()).ToArray());
        return forms;
    }

    private string[] Texts()
    {
        var texts = Count() is > 0 and var count ? new string[count] : [];
        for (var i = 0; i < texts.Length; i++)
            texts[i] = Text();
        return texts;
    }

    private string Text() => OptionalText() ?? throw Malformed();

    private string? OptionalText() =>
        Length() is not -1 and var length ? new(MemoryMarshal.Cast<byte, char>(Take(2L * length))) : null;

    /// <summary>Each element has a length of its own, so a wrong count cannot allocate much.</summary>
    private int Count() =>
        Length() is >= 0 and var count && count <= _rest.Length / sizeof(int) ? count : throw Malformed();

    private int Length() => BinaryPrimitives.ReadInt32LittleEndian(Take(sizeof(int)));

    private long Long() => BinaryPrimitives.ReadInt64LittleEndian(Take(sizeof(long)));

    private byte Byte() => Take(1)[0];

    private ReadOnlySpan<byte> Take(long length)
    {
        if (length < 0 || length > _rest.Length)
            throw Malformed();
        var taken = _rest[..(int)length];
        _rest = _rest[(int)length..];
        return taken;
    }
}
