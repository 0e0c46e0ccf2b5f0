using ActorCluster.Sample.SignIn;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>What people may call themselves, and which names look alike.</summary>
public sealed class AccountNameTests
{
    [Theory]
    [InlineData("Ann", "Ann")]
    [InlineData("O’Brien-Smith 3.", "O’Brien-Smith 3.")]
    [InlineData("Rene\u0301", "Ren\u00E9")]
    [InlineData("Vie\u0302\u0323t", "Vi\u1EC7t")] // Marks in the wrong order.
    [InlineData("Vi\u00EA\u0323t", "Vi\u1EC7t")]
    [InlineData("\u0915\u093C", "\u0915\u093C")] // Stays apart.
    [InlineData("\u0958", "\u0915\u093C")]
    [InlineData("\u304B\u3099", "\u304C")]
    [InlineData("\u09C7\u09BE", "")] // Vowels without a letter.
    [InlineData("\u0995\u09C7\u09BE", "\u0995\u09CB")]
    [InlineData("山田 太郎", "山田 太郎")]
    [InlineData("", "")]
    [InlineData(" ann", "")]
    [InlineData("ann ", "")]
    [InlineData("an\u200Bn", "")]
    [InlineData("an\u202En", "")]
    [InlineData("an\tn", "")]
    [InlineData("an\u00ADn", "")]
    [InlineData("ann@SSO", "")]
    [InlineData("Ａｎｎ", "Ann")] // Full width.
    [InlineData("山田\u3000太郎", "山田 太郎")]
    [InlineData("ﾔﾏﾀﾞ", "ヤマダ")]
    [InlineData("ann＠SSO", "")]
    [InlineData("\u3164", "")] // A letter that cannot be seen.
    [InlineData("-._", "")]
    [InlineData("a\u0300\u0316\u0317\u0318\u0319\u0320", "")]
    public void Each_name_has_one_spelling_or_is_refused(string given, string name)
    {
        var read = AccountName.Parse(given);
        Assert.Equal((name, name.Length == 0), (read.Name, read.Fault is not null));
    }

    [Theory]
    [InlineData("ann@example.com", "mail address")]
    [InlineData("ann!", "'!'.")]
    [InlineData("an\u200Bn", "U+200B")]
    public void A_forbidden_character_is_named_as_people_know_it(string given, string named) =>
        Assert.Contains(named, AccountName.Parse(given).Fault, StringComparison.Ordinal);

    [Fact]
    public void Names_have_64_characters_at_most()
    {
        Assert.Null(AccountName.Parse(new string('x', 64)).Fault);
        Assert.Null(AccountName.Parse(string.Concat(Enumerable.Repeat("e\u0301", 64))).Fault);
        Assert.Equal(
            "The name has 65 characters; 64 are allowed. Some letters count as two.",
            AccountName.Parse(new string('x', 65)).Fault
        );
    }

    [Theory]
    [InlineData("Bob", "B0B")]
    [InlineData("Bill", "BiIl")]
    [InlineData("Bill", "Bi11")]
    [InlineData("anna", "аnnа")] // Cyrillic.
    [InlineData("KATE", "ΚΑΤΕ")] // Greek.
    [InlineData("José", "Jose")]
    [InlineData("Strauß", "STRAUSS")]
    [InlineData("ann b", "Ann_B.")]
    [InlineData("user ٣", "user 3")]
    public void These_look_alike(string one, string other) => Assert.Equal(Skeleton.Of(one), Skeleton.Of(other));

    [Theory]
    [InlineData("Ann", "Anna")]
    [InlineData("राम", "रमा")]
    [InlineData("かな", "がな")]
    [InlineData("ann", "ann@SSO")]
    public void These_do_not(string one, string other) => Assert.NotEqual(Skeleton.Of(one), Skeleton.Of(other));
}
