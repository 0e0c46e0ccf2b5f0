using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway;

/// <summary>Maps the HTTP API for rooms, messages, users and presence.</summary>
public static class ClusterApiEndpoint
{
    private const string Room = "/{kind}/{name}";

    /// <summary>
    /// Maps the HTTP API of docs/http-api.md, and its description at <c>openapi.json</c>. Each request acts as the
    /// signed-in user, with the same permissions, policy, filters and rate limits as on a WebSocket.
    /// </summary>
    /// <param name="endpoints">The application.</param>
    /// <param name="prefix">The path below which all routes lie. Map nothing else below it.</param>
    /// <returns>The group of all routes, for <c>RequireAuthorization</c> or <c>RequireCors</c>.</returns>
    /// <exception cref="InvalidOperationException"><c>AddClusterGateway</c> was not called.</exception>
    public static IEndpointConventionBuilder MapClusterApi(
        this IEndpointRouteBuilder endpoints,
        string prefix = "/api/chat"
    )
    {
        var gatewayOf = ClusterEndpoints.ResolveLater<ClusterGateway>(endpoints);
        var group = endpoints.MapGroup(prefix);
        var limits = endpoints.ServiceProvider.GetRequiredService<ApiLimits>();
        using var content = OpenDescription();
        using var description = JsonDocument.Parse(content);
        foreach (var (method, pattern, handle) in Routes(new ApiCommands()))
        {
            var target = TargetCheck.ForRoute(description.RootElement, method, pattern);
            var limited = limits.Wrap(pattern, call =>
            {
                target.Check(call.Context.Request);
                return handle(call);
            });
            string[] methods = handle == ApiFiles.DownloadAsync ? [method, HttpMethods.Head] : [method];
            group.MapMethods(pattern, methods, context => ApiCall.ServeAsync(context, gatewayOf(), limited));
        }
        var added = endpoints.ServiceProvider.GetServices<IApiRoutes>().SelectMany(package => package.Routes);
        foreach (var (method, pattern, handle) in added)
        {
            var limited = limits.Wrap(pattern, handle);
            group.MapMethods(pattern, [method], context => ApiCall.ServeAsync(context, gatewayOf(), limited));
        }
        group.MapGet("/openapi.json", DescribeAsync);
        return group;
    }

    /// <summary>
    /// Opens the API's description in OpenAPI 3.1, as JSON. Its paths are relative to the prefix. ASP.NET Core does not
    /// describe these routes in the application's own document; a document transformer can add them from here.
    /// </summary>
    public static Stream OpenDescription() =>
        typeof(ClusterApiEndpoint).Assembly.GetManifestResourceStream("openapi.json")!;

    internal static (string Method, string Pattern, Func<ApiCall, Task> Handle)[] Routes(ApiCommands commands) =>
        [
            ("GET", "/rooms", ApiQueries.OwnRoomsAsync),
            ("GET", "/all-rooms", ApiQueries.AllRoomsAsync),
            ("GET", "/search", ApiQueries.SearchAsync),
            ("GET", "/mentions", ApiQueries.MentionsAsync),
            ("GET", "/directory", ApiQueries.DirectoryAsync),
            ("GET", "/blocked", ApiQueries.BlockedAsync),
            ("GET", "/reports", ApiReports.QueueAsync),
            ("POST", "/reports/{report}/decision", commands.HandlerFor(CommandNames.Decide, ApiReports.WithReport)),
            ("GET", "/decisions", ApiReports.DecisionsAsync),
            ("GET", "/users", ApiQueries.UsersAsync),
            ("GET", "/presence", ApiQueries.PresenceAsync),
            ("PUT", "/presence", commands.HandlerFor(CommandNames.Status)),
            ("POST", Room, commands.HandlerFor(CommandNames.Create)),
            ("GET", Room, ApiQueries.RoomAsync),
            ("PUT", $"{Room}/data", commands.HandlerFor(CommandNames.SetData)),
            ("POST", $"{Room}/actions", commands.HandlerFor(CommandNames.Do)),
            ("GET", $"{Room}/members", call => ApiQueries.MembersAsync(call, invited: false)),
            ("GET", $"{Room}/invitations", call => ApiQueries.MembersAsync(call, invited: true)),
            (
                "PUT",
                $"{Room}/block",
                commands.HandlerFor(CommandNames.Block, (_, command) => command with { Fields = RoomFields.None })
            ),
            (
                "DELETE",
                $"{Room}/block",
                commands.HandlerFor(CommandNames.Block, (_, command) =>
                    command with
                    {
                        Fields = new() { IsOff = true },
                    }
                )
            ),
            ("PUT", $"{Room}/start", commands.HandlerFor(CommandNames.Reschedule)),
            ("POST", $"{Room}/guest-links", commands.HandlerFor(CommandNames.GuestLink)),
            ("PUT", $"{Room}/members/me", commands.HandlerFor(CommandNames.Join)),
            ("DELETE", $"{Room}/members/me", commands.HandlerFor(CommandNames.Leave)),
            ("GET", $"{Room}/messages", ApiQueries.HistoryAsync),
            ("POST", $"{Room}/messages", commands.HandlerFor(CommandNames.Say)),
            ("PATCH", $"{Room}/messages/{{seq}}", commands.HandlerFor(CommandNames.Edit, WithSeq)),
            ("DELETE", $"{Room}/messages/{{seq}}", commands.HandlerFor(CommandNames.Delete, WithSeq)),
            ("POST", $"{Room}/messages/{{seq}}/pieces", commands.HandlerFor(CommandNames.Append, WithSeq)),
            ("POST", $"{Room}/messages/{{seq}}/stop", commands.HandlerFor(CommandNames.StopMessage, WithSeq)),
            (
                "PUT",
                $"{Room}/messages/{{seq}}/reactions/{{emoji}}",
                commands.HandlerFor(CommandNames.React, (input, command) => WithEmoji(input, command, isOff: false))
            ),
            (
                "DELETE",
                $"{Room}/messages/{{seq}}/reactions/{{emoji}}",
                commands.HandlerFor(CommandNames.React, (input, command) => WithEmoji(input, command, isOff: true))
            ),
            ("POST", $"{Room}/messages/{{seq}}/reports", commands.HandlerFor(CommandNames.Report, WithSeq)),
            ("POST", $"{Room}/reports", commands.HandlerFor(CommandNames.Report)),
            ("GET", $"{Room}/reports", ApiReports.QueueAsync),
            ("POST", $"{Room}/files", ApiFiles.UploadAsync),
            ("GET", $"{Room}/files/{{file}}", ApiFiles.DownloadAsync),
            ("GET", $"{Room}/pins", ApiQueries.PinsAsync),
            ("PUT", $"{Room}/pins/{{seq}}", commands.HandlerFor(CommandNames.PinMessage, WithSeq)),
            ("DELETE", $"{Room}/pins/{{seq}}", commands.HandlerFor(CommandNames.UnpinMessage, WithSeq)),
            // This is no DELETE on the room's own path, to which clients shorten a path such as "pins/..".
            ("POST", $"{Room}/deletion", commands.HandlerFor(CommandNames.DeleteRoom)),
            ("GET", $"{Room}/receipts", ApiQueries.ReceiptsAsync),
            ("PATCH", $"{Room}/notify", commands.HandlerFor(CommandNames.Notify)),
            ("PUT", $"{Room}/read", commands.HandlerFor(CommandNames.Read)),
            ("GET", $"{Room}/search", ApiQueries.SearchAsync),
            ("GET", $"{Room}/events", RoomEventStream.ServeAsync),
        ];

    private static ClientFrame.Command WithSeq(ApiInput input, ClientFrame.Command command) =>
        command with
        {
            Fields = command.Fields with { Seq = input.Seq },
        };

    private static ClientFrame.Command WithEmoji(ApiInput input, ClientFrame.Command command, bool isOff) =>
        command with
        {
            Text = input.Segment("emoji"),
            Fields = command.Fields with { Seq = input.Seq, IsOff = isOff },
        };

    private static async Task DescribeAsync(HttpContext context)
    {
        context.Response.ContentType = "application/json; charset=utf-8";
        await using var document = OpenDescription();
        await document.CopyToAsync(context.Response.Body, context.RequestAborted).ConfigureAwait(false);
    }
}
