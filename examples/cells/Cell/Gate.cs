using System.Collections.Concurrent;
using System.Data.Common;
using Akka.Actor;
using Akka.Actor.Dsl;

namespace Cell;

/// <summary>
/// Admits the requests under <c>/t/TENANT</c>, and server code's work for a tenant, while this cell serves that tenant,
/// whatever a front end believes.
/// </summary>
internal sealed class Gate(Tenants tenants, ILogger<Gate> log)
{
    private const string ActorName = "gate";

    private static readonly TimeSpan s_closeTimeout = TimeSpan.FromSeconds(8);

    private readonly ConcurrentDictionary<Request, bool> _open = new();
    private ActorSystem _system = null!;

    /// <summary>Returns the tenant of an admitted request; null for a request outside all tenants' paths.</summary>
    public static string? TenantOf(HttpRequest request) =>
        request.PathBase.Value?.Split('/') is ["", "t", var tenant] ? tenant : null;

    public void Start(ActorSystem system) =>
        (_system = system).ActorOf(
            actor =>
                actor.Receive<string>(
                    (whose, context) => AbortAsync(whose).PipeTo(context.Sender, success: () => whose)
                ),
            ActorName
        );

    /// <summary>
    /// Aborts a tenant's requests and WebSockets on all nodes, and waits until their handlers have returned. Store the
    /// stage that rejects new ones first. A message that is committed later is never acknowledged, so its client sends
    /// it again.
    /// </summary>
    /// <param name="tenant">The tenant.</param>
    /// <param name="onlyUsers">Whether server code goes on.</param>
    /// <exception cref="RefusedException">A node has not confirmed it.</exception>
    public async Task CloseAsync(string tenant, bool onlyUsers = false)
    {
        try
        {
            await Task.WhenAll(
                Akka.Cluster.Cluster.Get(_system)
                    .State.Members.Select(member =>
                        _system
                            .ActorSelection($"{member.Address}/user/{ActorName}")
                            .Ask<string>(onlyUsers ? UsersOf(tenant) : tenant, s_closeTimeout)
                    )
            );
        }
        catch (AskTimeoutException)
        {
            throw new RefusedException(
                "A node does not answer, or a request goes on although it was aborted. Try again."
            );
        }
    }

    /// <summary>
    /// Runs server code that writes to a tenant's rooms, such as a timer's. A move cancels it, and waits for it. Feed
    /// handlers need no gate, because a move waits for them.
    /// </summary>
    /// <exception cref="RefusedException">This cell does not serve the tenant now. Nothing has run.</exception>
    public async Task RunAsync(string tenant, Func<CancellationToken, Task> work, CancellationToken cancel)
    {
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        if (
            await AdmitAsync(new(tenant, isOfUser: false, () => _ = abort.CancelAsync()), () => work(abort.Token)) is
            { } message
        )
            throw new RefusedException(message);
    }

    public async Task PassAsync(HttpContext context, RequestDelegate next)
    {
        if (context.Request.Path.Value?.Split('/', 4) is not ["", "t", var tenant, var rest])
        {
            await next(context);
            return;
        }

        (context.Request.PathBase, context.Request.Path) = (new($"/t/{tenant}"), new($"/{rest}"));
        if (await AdmitAsync(new(tenant, isOfUser: true, context.Abort), () => next(context)) is not { } message)
            return;
        context.Response.Headers.RetryAfter = "1";
        await Results
            .Json(
                new
                {
                    code = "Unavailable",
                    message,
                    retry = true,
                },
                statusCode: 503
            )
            .ExecuteAsync(context);
    }

    private static string UsersOf(string tenant) => $"{tenant}/users";

    private Task AbortAsync(string whose) =>
        Task.WhenAll([
            .. from request in _open.Keys
            where whose == request.Tenant || (request.IsOfUser && whose == UsersOf(request.Tenant))
            select request.AbortAsync(),
        ]);

    /// <summary>Runs a request, or returns why not.</summary>
    private async Task<string?> AdmitAsync(Request request, Func<Task> run)
    {
        // It is listed before the stage is read, so a freeze either rejects it or finds it.
        _open[request] = true;
        try
        {
            var objection = await ObjectionToAsync(request);
            if (objection is null)
                await run();
            return objection;
        }
        finally
        {
            request.End();
            _open.TryRemove(request, out _);
        }
    }

    private async Task<string?> ObjectionToAsync(Request request)
    {
        try
        {
            var tenant = Tenants.IsName(request.Tenant) ? await tenants.FindAsync(request.Tenant) : null;
            return tenant?.IsServed == true || (tenant?.Stage == Stage.Draining && !request.IsOfUser)
                ? null
                : "This organization is moving to another server, or has moved. Try again.";
        }
        catch (DbException cause)
        {
            log.LogDebug(cause, "The tenants cannot be read."); // The node reports the outage.
            return "The database is unavailable. Try again.";
        }
    }

    /// <summary>The server reuses a context, which must therefore not be aborted after its request.</summary>
    private sealed class Request(string tenant, bool isOfUser, Action abort)
    {
        private readonly Lock _lock = new();
        private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public string Tenant => tenant;

        public bool IsOfUser => isOfUser;

        public Task AbortAsync()
        {
            lock (_lock)
            {
                if (!_ended.Task.IsCompleted)
                    abort();
            }

            return _ended.Task;
        }

        public void End()
        {
            lock (_lock)
                _ended.SetResult();
        }
    }
}
