namespace Cell;

/// <summary>Stands for your identity provider. It asks for no password.</summary>
internal static class SignIn
{
    public static void MapSignIn(this WebApplication app, Tokens tokens)
    {
        app.MapGet("/token", (string user, HttpContext context, People people) =>
        {
            // A page that has lost its own front end asks another.
            context.Response.Headers.AccessControlAllowOrigin = "*";
            return Gate.TenantOf(context.Request) is { } tenant && people.MayEnter(tenant, user)
                ? Results.Text(tokens.Issue(tenant, user, People.NameOf(tenant, user)))
                : Results.Unauthorized();
        });
        app.MapGet("/rooms-of", (string user, People people) => people.RoomsOf(user));
    }
}
