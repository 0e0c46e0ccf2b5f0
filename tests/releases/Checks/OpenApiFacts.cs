using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>What a client can rely on in an OpenAPI document, one line each. An addition adds lines; what would break a client takes one away.</summary>
internal sealed class OpenApiFacts(JsonObject document)
{
    public static IEnumerable<string> Of(JsonObject document)
    {
        var facts = new OpenApiFacts(document);
        return from path in document["paths"]!.AsObject()
            from operation in path.Value!.AsObject()
            from fact in facts.OfOperation($"{operation.Key} {path.Key}", operation.Value!)
            select fact;
    }

    private IEnumerable<string> OfOperation(string at, JsonNode operation)
    {
        var parameters = (operation["parameters"]?.AsArray() ?? [])
            .Select(Resolved)
            .ToDictionary(one => $"{one["in"]} {one["name"]}");
        return
        [
            $"{at} is {operation["operationId"]}",
            $"{at} requires only {Listed(parameters.Where(one => (bool?)one.Value["required"] == true).Select(one => one.Key))}",
            $"{at} requires a body: {(bool?)operation["requestBody"]?["required"] == true}",
            .. parameters.SelectMany(one => Of($"{at} parameter {one.Key}", one.Value["schema"], isRequest: true)),
            .. Of($"{at} request", operation["requestBody"]?["content"], isRequest: true),
            .. Of($"{at} response", operation["responses"], isRequest: false),
        ];
    }

    private IEnumerable<string> Of(string at, JsonNode? node, bool isRequest) =>
        node switch
        {
            null => [],
            JsonArray items => items.SelectMany(item => Of(at, item, isRequest)),
            JsonObject members =>
            [
                at,
                // A response may gain required fields, but a request may not.
                .. isRequest && members["properties"] is not null
                    ? [$"{at} requires only {Listed((members["required"]?.AsArray() ?? []).Select(name => $"{name}"))}"]
                    : (string[])[],
                .. members["$ref"] is null ? [] : Of(at, Resolved(members), isRequest),
                .. members
                    .Where(member => member is not { Key: "description" or "summary", Value: JsonValue })
                    .SelectMany(member => Of($"{at} {member.Key}", member.Value, isRequest)),
            ],
            _ => [$"{at} {node}"],
        };

    private JsonNode Resolved(JsonNode? node) =>
        node!["$ref"] is { } target
            ? $"{target}".Split('/')[1..].Aggregate<string, JsonNode>(document, (parent, step) => parent[step]!)
            : node;

    private static string Listed(IEnumerable<string> names) =>
        $"[{string.Join(", ", names.Order(StringComparer.Ordinal))}]";
}
