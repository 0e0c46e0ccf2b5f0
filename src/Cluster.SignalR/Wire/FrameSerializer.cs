using System.Buffers.Binary;
using Akka.Actor;
using Akka.Serialization;

namespace ActorCluster.SignalR;

/// <summary>Writes a frame as nine little-endian 64-bit numbers and its data.</summary>
internal sealed class FrameSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    private const string FrameManifest = "f1";
    private const int HeaderBytes = 9 * sizeof(long);
    private const long HasGap = 1;
    private const long WantsReply = 2;

    public static string Hocon =>
        $$"""
            akka.actor {
              serializers.actorcluster-signalr = "{{NameOf(typeof(FrameSerializer))}}"
              serialization-bindings { "{{NameOf(typeof(Frame))}}" = actorcluster-signalr }
            }
            """;

    public override int Identifier => 1124;

    public override string Manifest(object o) => FrameManifest;

    public override byte[] ToBinary(object obj)
    {
        var frame = (Frame)obj;
        var flags = (frame.HasGap ? HasGap : 0) | (frame.WantsReply ? WantsReply : 0);
        ReadOnlySpan<long> header =
        [
            frame.From,
            frame.To,
            frame.Ping,
            frame.Echo,
            frame.Start,
            frame.Offset,
            frame.End,
            frame.Received,
            flags,
        ];
        var bytes = GC.AllocateUninitializedArray<byte>(HeaderBytes + frame.Data.Length);
        for (var i = 0; i < header.Length; i++)
            BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(i * sizeof(long)), header[i]);
        frame.Data.CopyTo(bytes.AsMemory(HeaderBytes));
        return bytes;
    }

    public override object FromBinary(byte[] bytes, string manifest)
    {
        if (manifest != FrameManifest || bytes.Length < HeaderBytes)
            throw new System.Runtime.Serialization.SerializationException(
                $"'{manifest}' is not a frame of the SignalR backplane."
            );
        return new Frame(Field(0), Field(1))
        {
            Ping = Field(2),
            Echo = Field(3),
            Start = Field(4),
            Offset = Field(5),
            End = Field(6),
            Received = Field(7),
            HasGap = (Field(8) & HasGap) != 0,
            WantsReply = (Field(8) & WantsReply) != 0,
            Data = bytes.AsMemory(HeaderBytes),
        };

        long Field(int index) => BinaryPrimitives.ReadInt64LittleEndian(bytes.AsSpan(index * sizeof(long)));
    }

    private static string NameOf(Type type) => $"{type.FullName}, {type.Assembly.GetName().Name}";
}
