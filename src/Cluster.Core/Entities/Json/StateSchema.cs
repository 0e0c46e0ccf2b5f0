using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Schema;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>Hashes the shape of a state's JSON. Snapshots store the hash, so its calculation must not change.</summary>
internal static class StateSchema
{
    public static string HashOf(JsonTypeInfo state) => Hash(SchemaOf(state));

    /// <summary>Returns a hash of the members of the state's enums, which its schema lacks; empty for none.</summary>
    public static string EnumSuffixOf(JsonTypeInfo state)
    {
        var members = JsonShape
            .TypesIn(state)
            .Where(part => part.Type.IsEnum)
            .SelectMany(part => Enum.GetNames(part.Type).Select(name => $"{name}={Enum.Parse(part.Type, name):D}"));
        return string.Join(',', members) is { Length: > 0 } all ? $":{Hash(all)}" : "";
    }

    private static string Hash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 8);

    private static string SchemaOf(JsonTypeInfo state)
    {
        try
        {
            return state.GetJsonSchemaAsNode().ToJsonString();
        }
        catch (Exception)
        {
            // The exporter fails for some types that serialize well, such as one with a parameter "Guid id = default".
            return string.Join(';', JsonShape.TypesIn(state).Select(Describe));
        }
    }

    private static string Describe(JsonTypeInfo type) =>
        string.Join(
            ',',
            type.Properties.Select(property => $"{property.Name}:{property.PropertyType.Name}").Prepend(type.Type.Name)
        );
}
