using System.Text.Json;
using ActorCluster.Admin;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>Turns Identity's download of personal data into a ZIP file that has the user's chat data too.</summary>
/// <remarks>The application's own page runs first, so its authorization and its antiforgery check apply.</remarks>
internal sealed class PersonalDataDownload(SignInCheck check, UserDataClient data)
{
    private const string Page = "/Account/Manage/DownloadPersonalData";

    /// <summary>Each export reads the whole journal.</summary>
    private readonly ConcurrencyLimiter _exports = new(perUser: 2, total: 4);

    public static bool IsRequested(HttpRequest request) =>
        HttpMethods.IsPost(request.Method)
        && request.Path.Value.AsSpan().TrimEnd('/').EndsWith(Page, StringComparison.OrdinalIgnoreCase);

    public async Task ServeAsync(HttpContext context, RequestDelegate page)
    {
        var response = context.Response;
        var body = await CaptureAsync(context, page).ConfigureAwait(false);
        var isJson = response.ContentType?.Contains("/json", StringComparison.OrdinalIgnoreCase) == true;
        if (response.StatusCode != StatusCodes.Status200OK || !isJson || check.SignInOf(context.User) is not { } signIn)
        {
            if (body.Length > 0)
                await response.Body.WriteAsync(body).ConfigureAwait(false);
            return;
        }

        if (!_exports.TryEnter(signIn.User))
        {
            response.Clear();
            await Results
                .Text("Too many downloads are running. Try again in a minute.", statusCode: 429)
                .ExecuteAsync(context)
                .ConfigureAwait(false);
            return;
        }
        try
        {
            response.ContentLength = null;
            response.ContentType = "application/zip";
            response.Headers.ContentDisposition = "attachment; filename=PersonalData.zip";
            response.Headers.CacheControl = "no-store";
            var target = response.BodyWriter.AsStream(leaveOpen: true); // Unlike Body, it allows synchronous writes.
            await data.ExportAsync("the user", signIn.User, JsonElement.Parse(body), target, context.RequestAborted)
                .ConfigureAwait(false);
        }
        finally
        {
            _exports.Leave(signIn.User);
        }
    }

    private static async Task<byte[]> CaptureAsync(HttpContext context, RequestDelegate page)
    {
        var original = context.Response.Body;
        using var captured = new MemoryStream();
        context.Request.Headers.Remove("Accept-Encoding");
        context.Response.Body = captured;
        try
        {
            await page(context).ConfigureAwait(false);
            await context.Response.BodyWriter.FlushAsync().ConfigureAwait(false);
            return captured.ToArray();
        }
        finally
        {
            context.Response.Body = original;
        }
    }
}
