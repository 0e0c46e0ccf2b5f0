using System.Data.Common;
using System.Threading.Channels;
using ActorCluster.ChatRooms;
using ActorCluster.History;
using ActorCluster.Users;
using Microsoft.AspNetCore.Http.Features;

namespace Cell;

/// <summary>The routes for front ends, other cells and the operator. Users must not be able to reach them.</summary>
internal static class CellRoutes
{
    public static void MapCellRoutes(this WebApplication app)
    {
        // A line for each tenant. It needs no key, so that a front end holds no secret.
        app.MapGet("/directory", async (Tenants tenants) =>
                string.Concat(
                    (await tenants.AllAsync()).Select(tenant =>
                        $"{tenant.Name} {tenant.Stage} {tenant.Move} {tenant.Target}".Trim() + "\n"
                    )
                )
            )
            .AddEndpointFilter(ExplainAsync);

        var cell = app.MapGroup("/cell").AddEndpointFilter(AuthorizeAsync).AddEndpointFilter(ExplainAsync);
        cell.MapPut("/tenants/{name}", AddAsync);
        cell.MapPost("/tenants/{name}/move", MoveAsync);
        cell.MapDelete("/tenants/{name}", RemoveAsync);
        cell.MapDelete("/users", EraseAsync);

        var arrival = cell.MapGroup("/arrivals/{name}/{move:long}");
        arrival.MapPut("", (Arrivals arrivals, string name, long move, CancellationToken cancel) =>
            arrivals.ReserveAsync(name, move, cancel)
        );
        arrival.MapPost("/passes", ReceiveAsync);
        arrival.MapPost("/open", (Arrivals arrivals, string name, long move, CancellationToken cancel) =>
            arrivals.OpenAsync(name, move, cancel)
        );
        arrival.MapDelete("", (Arrivals arrivals, string name, long move, CancellationToken cancel) =>
            arrivals.DiscardAsync(name, move, cancel)
        );
    }

    private static async ValueTask<object?> AuthorizeAsync(
        EndpointFilterInvocationContext call,
        EndpointFilterDelegate next
    ) =>
        call.HttpContext.RequestServices.GetRequiredService<Peers>().HasKey(call.HttpContext.Request)
            ? await next(call)
            : Results.Text("The setting CellKey differs.\n", statusCode: 403);

    private static async ValueTask<object?> ExplainAsync(
        EndpointFilterInvocationContext call,
        EndpointFilterDelegate next
    )
    {
        try
        {
            return await next(call);
        }
        catch (Exception cause)
            when (cause
                    is RefusedException
                        or HistoryException
                        or ChatRoomException
                        or DbException
                        or HttpRequestException
            )
        {
            return Results.Text($"{cause.Message}\n", statusCode: 409);
        }
    }

    /// <summary>Adds a tenant, unless another cell has it, or is down and might have it.</summary>
    private static async Task<string> AddAsync(
        string name,
        bool? isNew,
        Tenants tenants,
        Peers peers,
        CancellationToken cancel
    )
    {
        if (!Tenants.IsName(name))
            throw new RefusedException("A tenant's name has 1 to 40 letters, digits, hyphens and underscores.");
        foreach (var other in peers.Others)
        {
            if ($"\n{await DirectoryOfAsync(other)}".Contains($"\n{name} ", StringComparison.OrdinalIgnoreCase))
                throw new RefusedException($"Cell {other} has {name}.");
        }

        var known = (await tenants.AllAsync()).Find(one => one.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        if (known is null)
            await tenants.ChangeAsync(null, new(name, Stage.Home));
        else if (known.Name != name)
            throw new RefusedException($"There is a tenant {known.Name}, which differs only in case.");
        return $"{name} is in cell {peers.Self}.\n";

        async Task<string> DirectoryOfAsync(string cell)
        {
            try
            {
                return await peers.CallAsync(cell, HttpMethod.Get, "/directory", cancel);
            }
            catch (RefusedException cause)
            {
                return isNew == true
                    ? ""
                    : throw new RefusedException($"{cause.Message} If you know that it lacks {name}, add --new.");
            }
        }
    }

    /// <summary>
    /// Deletes a tenant and its rooms from this cell, such as a copy that a restored backup has brought back.
    /// </summary>
    private static async Task<string> RemoveAsync(
        string name,
        Tenants tenants,
        IRoomTransfers transfers,
        Gate gate,
        CancellationToken cancel
    )
    {
        await using var held = await tenants.TryLockAsync(name);
        var tenant = await tenants.FindAsync(name);
        if (held is null || tenant?.IsLeaving == true)
            throw new RefusedException($"{name} is moving.");
        var hadAny = tenant is not null || (await transfers.CountAsync(People.PrefixOf(name), cancel)).Rooms > 0;
        if (tenant is not null)
            await tenants.ChangeAsync(tenant, null);
        await gate.CloseAsync(name);
        if (!await transfers.TryRemoveAsync(People.PrefixOf(name), cancel))
            throw new RefusedException(
                "It is closed, but a feed handler still needs its events. Run this again later."
            );
        if (await new Leftovers(name, transfers).ListAsync(exceptActiveJobs: false, cancel) is { Length: > 0 } list)
            throw new RefusedException(
                $"The rooms of {name} are deleted, but this stays: {list}. "
                    + "Erase its users and cancel its jobs, and do not give the name to another tenant."
            );
        return hadAny
            ? $"This cell no longer has {name}.\n"
            : throw new RefusedException($"This cell has nothing of '{name}'. Names are case-sensitive.");
    }

    private static async Task<string> EraseAsync(string id, IUserData users, CancellationToken cancel)
    {
        try
        {
            var erasure = await users.EraseAsync(id, cancel);
            return $"Erased, with {erasure.Messages} messages. {erasure.Remains}".Trim() + "\n";
        }
        catch (UnknownUserException)
        {
            return "Nothing is stored.\n";
        }
        catch (ArgumentException cause)
        {
            throw new RefusedException(cause.Message);
        }
    }

    private static async Task ReceiveAsync(Arrivals arrivals, string name, long move, HttpContext context)
    {
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = null;
        try
        {
            await arrivals.ReceiveAsync(name, move, context.Request.Body, context.RequestAborted);
        }
        catch (Exception cause) when (cause is RefusedException or HistoryException or ChatRoomException)
        {
            // The sender reads the reason only after it has written all.
            await context.Request.Body.CopyToAsync(Stream.Null, context.RequestAborted);
            throw;
        }
    }

    /// <summary>Replies with a line for each step. The last begins with "Done" or "Failed".</summary>
    private static async Task MoveAsync(
        string name,
        string to,
        bool? leaveBehind,
        Departures departures,
        HttpContext context,
        ILogger<Departures> log
    )
    {
        // A slow or dead command must not hold the move up.
        var lines = Channel.CreateBounded<string>(
            new BoundedChannelOptions(100) { FullMode = BoundedChannelFullMode.DropOldest }
        );
        var cancel = context.RequestAborted;
        var moving = RunAsync();
        await foreach (var line in lines.Reader.ReadAllAsync())
            await context.Response.WriteAsync($"{line}\n");
        await moving;

        async Task RunAsync()
        {
            try
            {
                await departures.MoveAsync(name, to, leaveBehind == true, line => lines.Writer.TryWrite(line), cancel);
                lines.Writer.TryWrite($"Done: {name} is in cell {to}.");
            }
            catch (Exception cause)
            {
                log.LogWarning(
                    cause is RefusedException ? null : cause,
                    "The move of {Tenant} has failed: {Cause}",
                    name,
                    cause.Message
                );
                var why =
                    cause is OperationCanceledException ? "It took too long, or the node is stopping." : cause.Message;
                lines.Writer.TryWrite($"Failed: {why}");
            }

            lines.Writer.Complete();
        }
    }
}
