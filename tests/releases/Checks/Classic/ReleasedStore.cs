using System.Collections.Immutable;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorCluster.Releases;

/// <summary>What a released store holds, as its clients were told it: <c>rooms.json.gz</c> beside the store.</summary>
/// <param name="Rooms">By name, in the order of its bytes.</param>
internal sealed record ReleasedStore(ImmutableArray<ReleasedRoom> Rooms)
{
    public static ReleasedStore Read(string file)
    {
        using var gzip = new GZipStream(File.OpenRead(file), CompressionMode.Decompress);
        return JsonSerializer.Deserialize(gzip, ReleasedJson.Default.ReleasedStore)!;
    }
}

/// <summary>One room.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Seq">Its newest sequence.</param>
/// <param name="SnapshotSeq">What its newest snapshot holds; 0 for none.</param>
/// <param name="Members">In the order of their joins.</param>
/// <param name="Items">All that happened, without a gap from 1.</param>
internal sealed record ReleasedRoom(
    string Name,
    long Seq,
    long SnapshotSeq,
    ImmutableArray<ReleasedMember> Members,
    ImmutableArray<ReleasedItem> Items
);

internal sealed record ReleasedMember(string User, long JoinedSeq);

/// <summary>One row of a room's journal.</summary>
/// <param name="Seq">Its sequence.</param>
/// <param name="Kind"><c>created</c>, <c>joined</c>, <c>left</c> or <c>message</c>, as in the client protocol.</param>
/// <param name="User">Who did it.</param>
/// <param name="Text">What was said; absent in all but messages.</param>
/// <param name="At">When, in milliseconds since 1970.</param>
/// <param name="Client">The command that did it: the client's id, 32 hexadecimal digits, ...</param>
/// <param name="Command">... and its own number of the command. Sent again it has no effect, and is answered by <paramref name="Seq"/>.</param>
internal sealed record ReleasedItem(
    long Seq,
    string Kind,
    string User,
    string? Text,
    long At,
    string Client,
    long Command
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ReleasedStore))]
internal sealed partial class ReleasedJson : JsonSerializerContext;
