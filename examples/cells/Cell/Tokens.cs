using System.Text;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Cell;

/// <summary>
/// Issues and validates JSON Web Tokens. Each is valid under one tenant's path only, so closing that path stops all
/// writing to the tenant's rooms.
/// </summary>
internal sealed class Tokens(string secret, TimeSpan lifetime)
{
    public const string TenantClaim = "tenant";

    private readonly SymmetricSecurityKey _key = new(Encoding.UTF8.GetBytes(secret));

    public void Configure(JwtBearerOptions jwt)
    {
        jwt.TokenValidationParameters = new()
        {
            ValidIssuer = "cells",
            ValidAudience = "cells",
            IssuerSigningKey = _key,
        };
        jwt.Events = new()
        {
            OnTokenValidated = context =>
            {
                if (
                    Gate.TenantOf(context.Request) is not { } tenant
                    || !context.Principal!.HasClaim(TenantClaim, tenant)
                )
                    context.Fail("The token is for another tenant.");
                return Task.CompletedTask;
            },
        };
    }

    public string Issue(string tenant, string id, string name) =>
        new JsonWebTokenHandler().CreateToken(
            new SecurityTokenDescriptor
            {
                Issuer = "cells",
                Audience = "cells",
                Claims = new Dictionary<string, object>
                {
                    ["sub"] = id,
                    ["name"] = name,
                    [TenantClaim] = tenant,
                },
                Expires = DateTime.UtcNow + lifetime,
                SigningCredentials = new(_key, SecurityAlgorithms.HmacSha256),
            }
        );
}
