using System.Text.Json.Nodes;
using ActorCluster.Gateway;

namespace ActorCluster.MultiNode.Tests.Reference;

/// <summary>Lists the operations of the HTTP API's OpenAPI document.</summary>
internal sealed class RoutesPage(JsonNode document)
{
    private const string Source = "the descriptors in src/Cluster.Gateway/Commands";

    public static Page Create() => new RoutesPage(JsonNode.Parse(OpenApiWriter.Bytes)!).Build();

    private Page Build()
    {
        var operations = (
            from path in document["paths"]!.AsObject()
            from method in path.Value!.AsObject()
            select (Route: $"`{method.Key.ToUpperInvariant()} {path.Key}`", Operation: method.Value!)
        ).ToList();
        var described =
            from entry in operations
            from input in InputsOf(entry.Operation)
            where input.Description is not null
            group entry.Route by input into uses
            orderby uses.Key.Name.ToUpperInvariant()
            select new[]
            {
                $"`{uses.Key.Name}`",
                uses.Count() == 1 ? $"{uses.Key.Place} of {uses.Single()}" : uses.Key.Place,
                uses.Key.Description,
            };
        return new Page("HTTP routes", Source)
            .Paragraph(
                "Routes are relative to the path of the [HTTP API](../http-api.md). `{kind}` is `rooms`, `private`, "
                    + "`direct` or `conferences`, and `{name}` is the room's name, or for `direct` the other user's id. "
                    + "The API's `openapi.json` also has the types and the responses."
            )
            .Table(
                ["Route", "What it does", "Query and headers", "Fields of the JSON body"],
                operations.Select(entry => RowOf(entry.Route, entry.Operation))
            )
            .Heading("Parameters and fields")
            .Table(["Name", "In", "Meaning"], described);
    }

    private string[] RowOf(string route, JsonNode operation)
    {
        var summary = ((string)operation["summary"]!).TrimEnd('.');
        return [route, $"{summary}. {operation["description"]}".Trim(), NamesIn("query", "header"), NamesIn("body")];

        string NamesIn(params string[] places) =>
            string.Join(
                ", ",
                InputsOf(operation).Where(input => places.Contains(input.Place)).Select(input => $"`{input.Name}`")
            );
    }

    private IEnumerable<Input> InputsOf(JsonNode operation)
    {
        foreach (var parameter in (operation["parameters"]?.AsArray() ?? []).Select(Resolve))
            yield return new((string)parameter!["name"]!, (string)parameter["in"]!, (string?)parameter["description"]);
        var body = Resolve(operation["requestBody"]?["content"]?["application/json"]?["schema"]);
        foreach (var (name, field) in body?["properties"]?.AsObject() ?? [])
            yield return new(name, "body", field is JsonObject schema ? Describe(schema) : null);
    }

    private static string? Describe(JsonObject schema) =>
        schema["enum"] is JsonArray values
            ? $"One of {string.Join(", ", values.Select(value => $"`{value}`"))}. {schema["description"]}".Trim()
            : (string?)schema["description"];

    private JsonNode? Resolve(JsonNode? node) =>
        (string?)node?["$ref"] is { } path ? path.Split('/').Skip(1).Aggregate(document, (at, key) => at[key]!) : node;

    private sealed record Input(string Name, string Place, string? Description);
}
