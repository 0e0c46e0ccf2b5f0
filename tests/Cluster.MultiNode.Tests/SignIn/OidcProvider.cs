using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>An OpenID Connect provider that signs in whoever it is told to, and holds its client to PKCE.</summary>
internal sealed class OidcProvider : IAsyncDisposable
{
    public const string ClientId = "chat";
    private readonly RSA _key = RSA.Create(2048);
    private readonly WebApplication _app;
    private string[] _scopes = [];
    private string _nonce = "";
    private string _challenge = "";

    private OidcProvider()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        _app = builder.Build();
        _app.MapGet("/.well-known/openid-configuration", context => context.Response.WriteAsync(
                $$"""
                {"issuer":"{{Url}}","scopes_supported":["openid","profile","groups"],
                    {{(RefusesPushes ? $"\"pushed_authorization_request_endpoint\":\"{Url}/push\"," : "")}}
                "authorization_endpoint":"{{Url}}/authorize","token_endpoint":"{{Url}}/token","jwks_uri":"{{Url}}/keys",
                    "response_types_supported":["code"],"subject_types_supported":["public"],"id_token_signing_alg_values_supported":["RS256"]}
                """
            ));
        _app.MapGet("/keys", context =>
        {
            var key = _key.ExportParameters(false);
            return context.Response.WriteAsync(
                $$"""{"keys":[{"kty":"RSA","use":"sig","kid":"1","alg":"RS256","n":"{{Base64UrlEncoder.Encode(key.Modulus)}}","e":"{{Base64UrlEncoder.Encode(key.Exponent)}}"}]}"""
            );
        });
        _app.MapGet("/authorize", context =>
        {
            var query = context.Request.Query;
            _scopes = query["scope"].ToString().Split(' ');
            (_nonce, _challenge) = (query["nonce"].ToString(), query["code_challenge"].ToString());
            context.Response.Redirect(
                $"{query["redirect_uri"]}?code=once&state={Uri.EscapeDataString(query["state"].ToString())}"
            );
            return Task.CompletedTask;
        });
        _app.MapPost("/push", () =>
            Results.Text("""{"error":"invalid_client"}""", "application/json", statusCode: 400)
        );
        _app.MapPost("/token", AnswerTokenAsync);
    }

    public string Url => _app.Urls.Single();

    /// <summary>It takes pushed authorization requests, and refuses each.</summary>
    public bool RefusesPushes { get; set; }

    /// <summary>Who signs in next. Groups are given to the scope <c>groups</c> only.</summary>
    public Claim[] Claims { get; set; } = [];

    public static async Task<OidcProvider> StartAsync()
    {
        var provider = new OidcProvider();
        await provider._app.StartAsync();
        return provider;
    }

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        _key.Dispose();
    }

    private async Task AnswerTokenAsync(HttpContext context)
    {
        var form = await context.Request.ReadFormAsync();
        if (
            form["code"] != "once"
            || Base64UrlEncoder.Encode(SHA256.HashData(Encoding.ASCII.GetBytes(form["code_verifier"].ToString())))
                != _challenge
        )
        {
            context.Response.StatusCode = StatusCodes.Status400BadRequest;
            return;
        }
        var token = new JsonWebTokenHandler().CreateToken(
            new SecurityTokenDescriptor
            {
                Issuer = Url,
                Audience = ClientId,
                Expires = DateTime.UtcNow.AddMinutes(5),
                Subject = new ClaimsIdentity([
                    new Claim("nonce", _nonce),
                    .. Claims.Where(claim => claim.Type != "groups" || _scopes.Contains("groups")),
                ]),
                SigningCredentials = new SigningCredentials(
                    new RsaSecurityKey(_key) { KeyId = "1" },
                    SecurityAlgorithms.RsaSha256
                ),
            }
        );
        context.Response.ContentType = "application/json";
        await context.Response.WriteAsync(
            $$"""{"access_token":"none","token_type":"Bearer","expires_in":300,"id_token":"{{token}}"}"""
        );
    }
}
