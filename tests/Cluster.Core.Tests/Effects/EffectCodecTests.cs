using System.Text.Json.Serialization;
using ActorCluster.Entities;
using ActorCluster.Tests.Entities;

namespace ActorCluster.Tests.Effects;

/// <summary>Commands as a node writes them that lacks their receiver's kind.</summary>
public sealed class EffectCodecTests
{
    [JsonDerivedType(typeof(Cancel), "close")]
    [JsonDerivedType(typeof(Shipped), "shipped")]
    private interface ICart;

    [JsonDerivedType(typeof(Cancel), "cancel")]
    private interface ITill;

    [Fact]
    public void A_command_that_another_hierarchy_names_gets_the_receivers_name()
    {
        var receiver = new MemoryRun<int, Shipped>(new(0, (count, _) => count + 1)).Kind;
        var sent = Write(new Shipped(7));

        var read = new EffectCodec(() => KindNames.None with { Entities = [receiver] }, new EntityOptions().Json).Read(
            sent.Receiver,
            EffectBody.Read(sent.Body.ToBytes())
        );

        Assert.Equal(new Shipped(7), read.Command);
    }

    [Fact]
    public void A_command_with_several_names_is_rejected() => AssertRejected(new Cancel(), "several names");

    [Fact]
    public void A_command_keeps_only_the_notes_that_fit_a_message()
    {
        var tree = new Question(Points: null);
        for (var depth = 1; depth < 40; depth++)
            tree = new(tree, depth < 9 ? tree : null, Points: null);

        Assert.InRange(
            Write(tree).Body.Command!.Value.Size,
            EntityLimits.CommandOrEventBytesMax,
            EntityLimits.WithNotesBytesMax
        );
    }

    private static void AssertRejected(object command, string cause) =>
        Assert.Contains(
            cause,
            Assert.Throws<InvalidDataException>(() => Write(command)).Message,
            StringComparison.Ordinal
        );

    private static NewEffect Write(object command)
    {
        List<NewEffect> stored = [];
        var codec = new EffectCodec(() => KindNames.None, EntityKind.Complete(new EntityOptions().Json));
        codec.Write([Effect.Send("thing", "t", command)], outcomeBuild: null, stored);
        return stored[0];
    }

    private sealed record Cancel : ICart, ITill;

    private sealed record Shipped(int Parcel) : ICart;

    private sealed record Question(Question? IfYes = null, Question? IfNo = null, int? Points = 1);
}
