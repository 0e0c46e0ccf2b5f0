using System.Text.Json.Nodes;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>
/// Writes the API's description in OpenAPI 3.1 from the descriptors. <c>openapi-parts.json</c> has the parameters and
/// schemas that they name and, under <c>x-operations</c>, the bodies that are not one JSON schema.
/// </summary>
internal sealed class OpenApiWriter
{
    private const string Json = "application/json";

    private readonly JsonObject _document;
    private readonly JsonObject _components;

    private OpenApiWriter()
    {
        using var parts = typeof(OpenApiWriter).Assembly.GetManifestResourceStream("openapi-parts.json")!;
        _document = JsonNode.Parse(parts)!.AsObject();
        _components = _document["components"]!.AsObject();
        var paths = new JsonObject();
        foreach (
            var (route, command) in CommandBindings.Routes.OrderBy(one => one.Route.Pattern, StringComparer.Ordinal)
        )
            (paths[route.Pattern] ??= new JsonObject())[route.Method.ToLowerInvariant()] = OperationOf(route, command);
        _components.Remove("x-operations");
        _document.Insert(_document.IndexOf("components"), "paths", paths);
    }

    /// <summary>The document in UTF-8. Do not change the array.</summary>
    public static byte[] Bytes =>
        field ??= ServerFrames.Write(json =>
        {
            foreach (var (name, part) in new OpenApiWriter()._document)
            {
                json.WritePropertyName(name);
                part!.WriteTo(json);
            }
        });

    private static JsonObject Reference(string section, string name) =>
        new() { ["$ref"] = $"#/components/{section}/{name}" };

    private static JsonObject ContentOf(string? schema) =>
        new()
        {
            [Json] = new JsonObject
            {
                ["schema"] = schema is null ? new() { ["type"] = "object" } : Reference("schemas", schema),
            },
        };

    private static JsonObject SchemaOf(Field field)
    {
        JsonObject schema = field.Kind switch
        {
            FieldKind.Flag => new() { ["type"] = "boolean" },
            FieldKind.String => new() { ["type"] = "string" },
            FieldKind.Number or FieldKind.Time => new() { ["type"] = "integer", ["format"] = "int64" },
            _ => [],
        };
        if (field.LengthMax is { } max)
            schema["maxLength"] = max;
        if (field.Description is not null)
            schema["description"] = field.Description;
        return schema;
    }

    private static JsonObject SchemaOf(List<Field> fields)
    {
        var schema = new JsonObject
        {
            ["type"] = "object",
            ["properties"] = new JsonObject(
                fields.Select(field => KeyValuePair.Create(field.Name, (JsonNode?)SchemaOf(field)))
            ),
        };
        if (fields.Exists(field => field.IsRequired))
            schema["required"] = new JsonArray([
                .. fields.Where(field => field.IsRequired).Select(field => (JsonNode)field.Name),
            ]);
        return schema;
    }

    private static JsonObject QueryParameterOf(Field field) =>
        new()
        {
            ["name"] = field.Name,
            ["in"] = "query",
            ["required"] = field.IsRequired,
            ["schema"] = SchemaOf(field),
        };

    private JsonObject OperationOf(Route route, CommandBinding? command)
    {
        var inPath = route.Pattern.Split('/').Where(part => part is ['{', ..]).Select(part => part[1..^1]).ToList();
        var fields = command?.Fields?.Where(field => !inPath.Contains(field.Name)).ToList() ?? [];
        var isChange = route is not OwnRoute && command is RoomBinding;
        string[] shared = [.. inPath, .. (route as OwnRoute)?.Parameters ?? [], .. isChange ? ["key"] : (string[])[]];
        JsonNode[] parameters =
        [
            .. shared.Select(name => Reference("parameters", name)),
            .. route is { Method: "GET" } and not OwnRoute ? fields.Select(QueryParameterOf) : [],
        ];
        var operation = new JsonObject { ["operationId"] = route.Id, ["summary"] = route.Summary };
        if (route.Description is not null)
            operation["description"] = route.Description;
        if (parameters.Length > 0)
            operation["parameters"] = new JsonArray(parameters);
        if (route.Body is { } body)
            _components["schemas"]![body] ??= SchemaOf(fields);

        // A POST needs a JSON body even without fields, because a form on another site cannot send one.
        if (route.Body is not null || route.Method == "POST")
            operation["requestBody"] = new JsonObject { ["required"] = true, ["content"] = ContentOf(route.Body) };
        operation["responses"] =
            route is not OwnRoute && command is UnorderedBinding<Nothing>
                ? new JsonObject { ["204"] = new JsonObject { ["description"] = "Done." } }
                : new()
                {
                    ["200"] = new JsonObject
                    {
                        ["description"] = "OK",
                        ["content"] = ContentOf(isChange ? "Done" : route.Reply),
                    },
                };
        foreach (var (name, part) in _components["x-operations"]![route.Id]?.AsObject() ?? [])
            operation[name] = part!.DeepClone();
        operation["responses"]!["default"] = Reference("responses", "Problem");
        return operation;
    }
}
