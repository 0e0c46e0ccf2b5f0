using System.Security.Cryptography;
using System.Text;
using ActorCluster.Common;

namespace ActorCluster.Tests.Common;

public sealed class DerivedKeysTests
{
    [Theory]
    [InlineData("secret", "purpose", 2, 16)]
    [InlineData("Geheimnis ä 秘密", "purpose", 2, 16)]
    [InlineData("secret", "another purpose", 2, 16)]
    [InlineData("secret", "purpose", 3, 16)]
    [InlineData("secret", "purpose", 2, 48)]
    public void A_key_is_that_of_PBKDF2_whatever_was_derived_before(
        string secret,
        string purpose,
        int rounds,
        int length
    )
    {
        DerivedKeys.Get("secret", "purpose", 2, 16);
        var expected = Rfc2898DeriveBytes.Pbkdf2(
            Encoding.UTF8.GetBytes(secret),
            Encoding.UTF8.GetBytes(purpose),
            rounds,
            HashAlgorithmName.SHA256,
            length
        );
        Assert.Equal(expected, DerivedKeys.Get(secret, purpose, rounds, length).ToArray());
    }

    [Fact]
    public void A_key_is_derived_once_although_another_secret_is_used_in_between()
    {
        var first = DerivedKeys.Get("one secret", "purpose", 2, 16);
        DerivedKeys.Get("another secret", "purpose", 2, 16);
        Assert.True(
            first == DerivedKeys.Get("one secret", "purpose", 2, 16),
            "The second call returned another array."
        );
    }
}
