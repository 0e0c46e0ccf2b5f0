using Microsoft.AspNetCore.Diagnostics;

namespace Server;

public static class ErrorPages
{
    /// <summary>Shows Pages/Error.cshtml to a browser that asks for a page. Programs get the status.</summary>
    public static void UseErrorPages(this WebApplication app)
    {
        if (!app.Environment.IsDevelopment())
            app.UseExceptionHandler("/Error/500");
        app.UseStatusCodePagesWithReExecute("/Error/{0}");
        app.Use(
            (context, next) =>
            {
                context
                    .Features.Get<IStatusCodePagesFeature>()
                    ?.Enabled = $"{context.Request.Headers.Accept}".Contains("text/html");
                return next(context);
            }
        );
    }
}
