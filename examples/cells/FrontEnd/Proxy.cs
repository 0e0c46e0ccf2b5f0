using System.Net;
using Yarp.ReverseProxy.Forwarder;

namespace FrontEnd;

/// <summary>Carries HTTP requests, files and WebSockets to a node.</summary>
internal sealed class Proxy(IHttpForwarder forwarder, IConfiguration settings, ILogger<Proxy> log) : HttpTransformer
{
    private static readonly ForwarderRequestConfig s_requests = new() { Version = HttpVersion.Version11 };

    private readonly HttpMessageInvoker _http = new(
        new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,
            ConnectTimeout = TimeSpan.FromSeconds(2),
        }
    );

    private long _warnedAt;

    /// <summary>The public URLs of all front ends.</summary>
    public IEnumerable<string?> FrontEnds => settings.GetSection("FrontEnds").GetChildren().Select(one => one.Value);

    /// <summary>Replies in the form of the chat's own errors.</summary>
    public static Task RefuseAsync(HttpContext context, int status, string code, string message)
    {
        var retry = status == StatusCodes.Status503ServiceUnavailable;
        if (retry)
            context.Response.Headers.RetryAfter = "1";
        return Results
            .Json(
                new
                {
                    code,
                    message,
                    retry,
                },
                statusCode: status
            )
            .ExecuteAsync(context);
    }

    /// <summary>Forwards a request to a node's URL, or rejects it if that is null.</summary>
    public async Task ForwardAsync(HttpContext context, string? node)
    {
        var error = node is null
            ? ForwarderError.NoAvailableDestinations
            : await forwarder.SendAsync(context, node, _http, s_requests, this);
        if (
            error is ForwarderError.Request or ForwarderError.RequestTimedOut
            && Environment.TickCount64 - _warnedAt > 1_000
        )
        {
            _warnedAt = Environment.TickCount64;
            var cause = context.GetForwarderErrorFeature()?.Exception?.GetBaseException().Message;
            log.LogWarning("A request to {Node} has failed: {Cause}", node, cause);
        }

        if (error != ForwarderError.None && !context.Response.HasStarted)
            await RefuseAsync(
                context,
                StatusCodes.Status503ServiceUnavailable,
                "Unavailable",
                "This organization's server is moving or unavailable. Try again."
            );
    }

    public override async ValueTask TransformRequestAsync(
        HttpContext httpContext,
        HttpRequestMessage proxyRequest,
        string destinationPrefix,
        CancellationToken cancellationToken
    )
    {
        await base.TransformRequestAsync(httpContext, proxyRequest, destinationPrefix, cancellationToken);

        // A node's certificate is checked against the header Host, so the public name goes into another.
        var host = httpContext.Request.Host.Value;
        proxyRequest.Headers.Host = null;
        Replace("X-Forwarded-Host", host);
        Replace("X-Forwarded-Proto", httpContext.Request.Scheme);
        Replace("X-Forwarded-For", $"{httpContext.Connection.RemoteIpAddress}");

        // A node that rejects a large file would otherwise close the connection, and its reason would be lost.
        proxyRequest.Headers.ExpectContinue = httpContext.Request.ContentLength > 1 << 20 ? true : null;

        // A page of one front end may connect through another. Cells know no front ends, and accept only their host.
        var isSocket = httpContext.Request.Headers.SecWebSocketVersion.Count > 0;
        if (isSocket && FrontEnds.Contains($"{httpContext.Request.Headers.Origin}"))
            Replace("Origin", $"{httpContext.Request.Scheme}://{host}");

        void Replace(string header, string? value)
        {
            proxyRequest.Headers.Remove(header);
            proxyRequest.Headers.TryAddWithoutValidation(header, value);
        }
    }
}
