using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.OpenApi;

namespace ActorCluster.Gateway.Tests;

/// <summary>The document that the application makes with <c>AddOpenApi</c>.</summary>
public sealed class OwnOpenApiTests
{
    [Fact]
    public async Task It_has_only_the_applications_routes() =>
        Assert.Equal(["/orders"], (await DocumentAsync(_ => { }))["paths"]!.AsObject().Select(path => path.Key));

    [Fact]
    public async Task The_guides_transformer_adds_the_HTTP_API_with_all_that_it_refers_to()
    {
        var own = await DocumentAsync(options =>
            options.AddDocumentTransformer(
                async (document, _, cancel) =>
                {
                    await using var json = ClusterApiEndpoint.OpenDescription();
                    var chat = (await OpenApiDocument.LoadAsync(json, "json", cancellationToken: cancel)).Document!;
                    foreach (var (path, item) in chat.Paths)
                        document.Paths[$"/api/chat{path}"] = item;
                    foreach (var (name, schema) in chat.Components!.Schemas!)
                        document.AddComponent(name, schema);
                    foreach (var (name, parameter) in chat.Components.Parameters!)
                        document.AddComponent(name, parameter);
                    foreach (var (name, response) in chat.Components.Responses!)
                        document.AddComponent(name, response);
                }
            )
        );

        var mapped = ClusterApiEndpoint.Routes(new ApiCommands());
        var references = own.ToJsonString()
            .Split("\"$ref\":\"#/")
            .Skip(1)
            .Select(rest => rest[..rest.IndexOf('"')].Split('/'))
            .ToList();
        Assert.NotNull(own["paths"]!["/orders"]);
        Assert.All(mapped, route =>
            Assert.NotNull(own["paths"]![$"/api/chat{route.Pattern}"]![route.Method.ToLowerInvariant()])
        );
        Assert.NotEmpty(references);
        Assert.All(references, parts => Assert.NotNull(parts.Aggregate((JsonNode?)own, (node, part) => node?[part])));
    }

    private static async Task<JsonNode> DocumentAsync(Action<OpenApiOptions> configure)
    {
        using var folder = new TempFolder();
        var builder = TestApp.Builder(folder);
        builder.Services.AddAuthorization().AddOpenApi(configure);
        await using var app = builder.Build();
        app.MapGet("/orders", () => { });
        app.MapClusterGateway("/ws");
        app.MapClusterApi();
        app.MapClusterHealth();
        app.MapClusterStatus();
        app.MapClusterDrain();
        app.UseRouting().UseEndpoints(_ => { }); // Publishes the routes without a start.

        var document = await app
            .Services.GetRequiredKeyedService<IOpenApiDocumentProvider>("v1")
            .GetOpenApiDocumentAsync();
        return JsonNode.Parse(await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1))!;
    }
}
