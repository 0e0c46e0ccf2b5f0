using System.Text.Json;
using System.Text.Json.Serialization;
using ActorCluster.Bench.Rows;
using ActorCluster.Entities;
using Akka.Actor;
using Akka.Configuration;
using Akka.Serialization;

namespace ActorCluster.Bench.Yardsticks;

/// <summary>
/// Generated JSON code and short manifests for <see cref="StockAccounts"/>. Akka.NET's default serializer would slow
/// that side down.
/// </summary>
internal sealed class StockSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    private static readonly Dictionary<string, Type> s_types = new[]
    {
        typeof(StockAccounts.Call),
        typeof(EntityReply),
        typeof(Deposited),
        typeof(Account),
    }.ToDictionary(type => type.Name);

    public static Config Config =>
        ConfigurationFactory.ParseString(
            $$"""
            akka.actor {
              serializers.accounts = "{{typeof(StockSerializer).AssemblyQualifiedName}}"
              serialization-bindings {
                {{string.Join('\n', s_types.Values.Select(type => $"\"{type.AssemblyQualifiedName}\" = accounts"))}}
              }
            }
            """
        );

    public override int Identifier => 4711;

    public override string Manifest(object o) => o.GetType().Name;

    public override byte[] ToBinary(object obj) =>
        JsonSerializer.SerializeToUtf8Bytes(obj, obj.GetType(), StockJson.Default);

    public override object FromBinary(byte[] bytes, string manifest) =>
        JsonSerializer.Deserialize(bytes, s_types[manifest], StockJson.Default)!;
}

[JsonSerializable(typeof(StockAccounts.Call))]
[JsonSerializable(typeof(EntityReply))]
[JsonSerializable(typeof(Deposited))]
[JsonSerializable(typeof(Account))]
internal sealed partial class StockJson : JsonSerializerContext;
