using FrontEnd;

var builder = WebApplication.CreateBuilder(args);
var site = builder.Configuration["Site"] ?? throw new InvalidOperationException("Set Site; see cells.sh.");
builder.Configuration.AddIniFile(site, optional: false, reloadOnChange: true);

// The cells enforce their own limit for files.
builder.WebHost.ConfigureKestrel(server => server.Limits.MaxRequestBodySize = null);
builder.Services.AddHttpForwarder().AddSingleton<Proxy>().AddSingleton<TenantDirectory>();
builder.Services.AddHostedService(services => services.GetRequiredService<TenantDirectory>());

var app = builder.Build();
app.UseFileServer();
app.MapGet("/front-ends", (Proxy proxy) => proxy.FrontEnds);
app.Map("/t/{tenant}/ws/{**rest}", ToTenant);
app.Map("/t/{tenant}/api/{**rest}", ToTenant);
app.MapGet("/t/{tenant}/token", ToTenant);
app.MapGet("/t/{tenant}/rooms-of", ToTenant);
app.MapGet("/_content/{**rest}", (HttpContext context, Proxy proxy, TenantDirectory directory) =>
    proxy.ForwardAsync(context, directory.AnyNode())
);
app.Run();

static async Task ToTenant(string tenant, HttpContext context, Proxy proxy, TenantDirectory directory)
{
    // The tenant may have been added since the cells were last asked.
    for (var waits = 0; waits < 15 && directory.IsUnknown(tenant); waits++)
        await Task.Delay(100);
    if (directory.IsUnknown(tenant))
        await Proxy.RefuseAsync(
            context,
            StatusCodes.Status404NotFound,
            "UnknownTenant",
            "There is no such organization."
        );
    else
        await proxy.ForwardAsync(context, directory.NodeOf(tenant));
}
