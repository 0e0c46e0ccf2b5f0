using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.Tests.Search;

public sealed class SearchTextTests
{
    [Theory]
    [InlineData("ｶﾒﾗ", "カメラ")]
    [InlineData("ガイド", "ｶﾞｲﾄﾞ")]
    [InlineData("ＡＢ１２", "ab12")]
    [InlineData("mañana", "manana")]
    [InlineData("man\u0303ana", "MAÑANA")]
    [InlineData("Fußweg", "fussweg")]
    [InlineData("FUSSWEG", "Fußweg")]
    [InlineData("un cœur d’or", "coeur d'or")]
    [InlineData("İstanbul", "istanbul")]
    [InlineData("ΟΔΌΣ", "οδος")]
    [InlineData("red small box", "  box\u3000red\n")]
    [InlineData("the blue ledger", "led")]
    [InlineData("the blue ledger", "edg")]
    [InlineData("明日の会議は十時です", "会議")]
    [InlineData("猫がいる", "猫")]
    [InlineData("done 👍🏽", "👍")]
    [InlineData("100 % \"sure\" OR NOT*", "\"sure\" not* %")]
    [InlineData("a b", " ")]
    public void A_text_is_found_and_has_the_keys_of_the_search(string said, string typed)
    {
        Assert.True(new SearchText(typed).IsIn(said));
        AssertListed(said, typed);
    }

    [Theory]
    [InlineData("ミズ", "ミス")]
    [InlineData("ガメラ", "カメラ")]
    [InlineData("red box", "red OR green")]
    [InlineData("red box", "r*")]
    [InlineData("red box", "%")]
    [InlineData("redbox", " ")]
    public void Another_text_is_not(string said, string typed) => Assert.False(new SearchText(typed).IsIn(said));

    [Fact]
    public void Every_part_of_a_text_is_found_in_either_case_through_the_index()
    {
        var random = new Random(25);
        string[] pieces = [.. "aZ ß\tİıſΣςǅÅÅｶﾞ゛か語한%'\u0301\u200d\u00ad".Select(c => $"{c}"), "𐐨", "😀"];
        for (var round = 0; round < 20_000; round++)
        {
            var text = random.GetItems(pieces, random.Next(1, 12));
            var start = random.Next(text.Length);
            var part = string.Concat(text[start..random.Next(start + 1, text.Length + 1)]);
            var typed = random.Next(2) == 0 ? part.ToUpperInvariant() : part.ToLowerInvariant();
            if (string.Concat(text).Contains(typed, StringComparison.OrdinalIgnoreCase)) AssertListed(string.Concat(text), typed);
        }
    }

    private static void AssertListed(string said, string typed)
    {
        List<uint> keys = [];
        SearchKeys.Collect(new SaidEvent("ann", said), keys);
        Assert.True(SearchKeys.Of(new MessageQuery(typed)).All(keys.Contains), $"'{typed}' in '{said}'");
    }
}
