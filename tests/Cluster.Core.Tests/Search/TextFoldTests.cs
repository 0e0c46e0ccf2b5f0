using System.Security.Cryptography;
using System.Text;
using ActorCluster.Search;
using ADRaffy.ENSNormalize;

namespace ActorCluster.Tests.Search;

public sealed class TextFoldTests
{
    /// <summary>The planes that have characters, without private use.</summary>
    private static readonly string[] s_characters =
    [
        .. Enumerable
            .Range(0, 0x30000)
            .Concat(Enumerable.Range(0xe0000, 0x1000))
            .Where(Rune.IsValid)
            .Select(char.ConvertFromUtf32),
    ];

    [Fact]
    public void The_folding_is_the_one_that_stored_indexes_have()
    {
        var folded = Encoding.UTF8.GetBytes(string.Join('|', s_characters.Select(TextFold.Fold)));

        // If this changes, the index needs new tables.
        Assert.Equal("f3e5bd6f4d5d5ce3", Convert.ToHexStringLower(SHA256.HashData(folded))[..16]);
    }

    [Fact]
    public void A_folded_character_stays_as_it_is() =>
        Assert.DoesNotContain(s_characters.Select(TextFold.Fold), folded => TextFold.Fold(folded) != folded);

    [Fact]
    public void A_text_folds_to_what_its_parts_fold_to_and_then_stays()
    {
        var random = new Random(34);
        for (var round = 0; round < 5_000; round++)
        {
            var parts = random.GetItems(s_characters.AsSpan(0, random.Next(2) == 0 ? 128 : 0x3400), random.Next(1, 9));
            var folded = TextFold.Fold(string.Concat(parts));
            Assert.Equal(string.Concat(parts.Select(TextFold.Fold)), folded);
            Assert.Equal(folded, TextFold.Fold(folded));
        }
    }

    [Fact]
    public void Composed_and_decomposed_letters_fold_alike() =>
        Assert.DoesNotContain(s_characters[..0xf800], one =>
            TextFold.Fold(ENSNormalize.NF.NFD(one)) != TextFold.Fold(one)
        );

    [Fact]
    public void Half_of_a_surrogate_pair_does_not_find_an_emoji() => Assert.False(new SearchText("\ud83d").IsIn("😀"));
}
