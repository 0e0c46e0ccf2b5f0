using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>
/// Walks through a JSON value together with the types that read it. A path names properties and derived types, and
/// leaves out the indexes of lists and the keys of dictionaries. An instance serves one value.
/// </summary>
internal abstract class ShapeVisitor
{
    private static string Below(string path, string name) => path.Length == 0 ? name : $"{path}.{name}";

    protected void Visit(byte[] json, JsonTypeInfo type)
    {
        using var document = JsonDocument.Parse(json, JsonRow.ReadOptions);
        Visit(document.RootElement, type, "");
    }

    protected abstract void OnEnum(JsonElement number, JsonTypeInfo type, string path);

    protected abstract void OnProperty(TypedObject owner, JsonPropertyInfo property, JsonElement value, string path);

    /// <summary>Is called for a member of an object that its type does not have.</summary>
    protected virtual void OnUnknown(TypedObject owner, JsonElement value, string path) { }

    /// <summary>Is called for a property of a type that the object does not have.</summary>
    protected virtual void OnMissing(TypedObject owner, JsonPropertyInfo property, string path) { }

    private void Visit(JsonElement value, JsonTypeInfo? type, string path)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object
                when type?.Options.ReferenceHandler is not null && value.TryGetProperty("$ref", out _):
                break; // The object is visited where it is written.
            case JsonValueKind.Object
                when type?.Kind == JsonTypeInfoKind.Enumerable && value.TryGetProperty("$values", out var items):
                Visit(items, type, path);
                break;
            case JsonValueKind.Object when JsonShape.Actual(type, value) is { } actual:
                VisitObject(new(value, actual), type!, path);
                break;
            case JsonValueKind.Array:
                foreach (var item in value.EnumerateArray())
                    Visit(item, JsonShape.ItemOf(type), path);
                break;
            case JsonValueKind.Number when type is { Type.IsEnum: true }:
                OnEnum(value, type, path);
                break;
        }
    }

    private void VisitObject(TypedObject owner, JsonTypeInfo declared, string path)
    {
        if (path.Length > 0 && JsonShape.DiscriminatorOf(declared, owner.Json) is { } derived)
            path = $"{path}({derived})";
        List<JsonPropertyInfo> missing = [.. owner.Type.Properties];
        foreach (var member in owner.Json.EnumerateObject())
        {
            var name = member.Name;
            if (JsonShape.PropertyOf(owner.Type, name) is { } property)
            {
                var below = Below(path, name);
                missing.Remove(property);
                OnProperty(owner, property, member.Value, below);
                if (PropertyFacts.IsRead(owner.Type, property))
                    Visit(member.Value, JsonShape.TypeOf(property), below);
            }
            else if (!JsonShape.HasFixedMembers(owner.Type))
            {
                Visit(member.Value, JsonShape.ItemOf(owner.Type), path);
            }
            else if (!JsonShape.IsMetadata(declared, name))
            {
                OnUnknown(owner, member.Value, Below(path, name));
            }
        }

        foreach (var property in missing)
            OnMissing(owner, property, Below(path, property.Name));
    }
}

/// <summary>A JSON object, and the type that reads it.</summary>
internal readonly record struct TypedObject(JsonElement Json, JsonTypeInfo Type)
{
    public bool LacksAProperty => PropertyFacts.LacksAProperty(Json, Type);

    public JsonElement Rewrite() => JsonSerializer.SerializeToElement(Json.Deserialize(Type), Type);

    public object? Read(JsonPropertyInfo property) => property.Get!(Json.Deserialize(Type)!);
}
