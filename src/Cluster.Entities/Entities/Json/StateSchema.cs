using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Schema;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>Hashes the shape of a state's JSON. Snapshots store the hash, so its calculation must not change.</summary>
internal static class StateSchema
{
    public static string HashOf(JsonTypeInfo state) => Hash(SchemaOf(state));

    /// <summary>
    /// Returns a hash of what the schema lacks: the members of enums, and which of the types with the same JSON a
    /// property has, such as <c>int</c> or <c>long</c>. The application may rename its own types.
    /// </summary>
    public static string HashOfTypes(JsonTypeInfo state)
    {
        var parts = JsonShape.TypesIn(state);
        return Hash(
            string.Join(';', parts.Select(part => $"{NameOf(part.Type)}({string.Join(',', MembersOf(part))})"))
        );

        IEnumerable<string> MembersOf(JsonTypeInfo part) =>
            part
                .Properties.Where(property => property.Get is not null)
                .Select(property => $"{property.Name}:{NameOf(property.PropertyType)}")
                .Concat(part.PolymorphismOptions?.DerivedTypes.Select(derived => $"{derived.TypeDiscriminator}") ?? []);

        string NameOf(Type type) =>
            type switch
            {
                { IsEnum: true } => string.Join(
                    '|',
                    Enum.GetNames(type).Select(name => $"{name}={Enum.Parse(type, name):D}")
                ),
                { IsArray: true } => $"{NameOf(type.GetElementType()!)}[]",
                _ when TypeFacts.IsInSystem(type) =>
                    $"{type.Name}<{string.Join(',', type.GenericTypeArguments.Select(NameOf))}>",
                _ => $"#{parts.FindIndex(part => part.Type == type)}",
            };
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
