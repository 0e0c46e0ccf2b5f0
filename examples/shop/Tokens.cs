using System.Text;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Shop;

/// <summary>
/// Issues and validates JSON Web Tokens. They last five minutes, and the chat renews them on its open connection.
/// </summary>
internal sealed class Tokens(string secret)
{
    private readonly SymmetricSecurityKey _key = new(Encoding.UTF8.GetBytes(secret));

    public TokenValidationParameters Validation =>
        new()
        {
            ValidIssuer = "shop",
            ValidAudience = "shop",
            IssuerSigningKey = _key,
        };

    public string Issue(string id, string name) =>
        new JsonWebTokenHandler().CreateToken(
            new SecurityTokenDescriptor
            {
                Issuer = "shop",
                Audience = "shop",
                Claims = new Dictionary<string, object> { ["sub"] = id, ["name"] = name },
                Expires = DateTime.UtcNow.AddMinutes(5),
                SigningCredentials = new(_key, SecurityAlgorithms.HmacSha256),
            }
        );
}
