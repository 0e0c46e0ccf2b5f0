using ActorCluster.ChatRooms;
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
    [InlineData("وصل أحمد", "احمد")]
    [InlineData("وصل احمد", "أحمد")]
    [InlineData("مَرْحَبًا", "مرحبا")]
    [InlineData("شكـــرا", "شكرا")]
    [InlineData("ﻣﺮﺣﺒﺎ", "مرحبا")]
    [InlineData("كتاب", "کتاب")]
    [InlineData("ایران", "ايران")]
    [InlineData("مدرسة", "مدرسه")]
    [InlineData("على", "علي")]
    [InlineData("می\u200cخواهم", "میخواهم")]
    [InlineData("١٢٣", "123")]
    [InlineData("123", "۱۲۳")]
    [InlineData("१२३", "123")]
    [InlineData("שָׁלוֹם", "שלום")]
    [InlineData("צ׳יפס", "צ'יפס")]
    [InlineData("ज़रूर", "जरूर")]
    [InlineData("\u095bरूर", "जरूर")]
    [InlineData("oﬃce", "office")]
    [InlineData("ĳs", "ijs")]
    [InlineData("￥100", "¥100")]
    [InlineData("пʼять", "п'ять")]
    [InlineData("𝐛𝐨𝐥𝐝 ㎏ ①", "bold kg 1")]
    [InlineData("“sure” – yes", "\"sure\" -")]
    [InlineData("Łódź, Tromsø, Đà Nẵng, ılık, Ħamrun", "lodz tromso da nang ilik hamrun")]
    [InlineData("강남에서", "강남")]
    [InlineData("강 가", "가")]
    [InlineData("\u1100\u1161\u11bc", "강")]
    [InlineData("ㅋㅋㅋ", "ㅋㅋ")]
    [InlineData("か゛", "が")]
    [InlineData("किताबें", "किताब")]
    [InlineData("கொடு", "க\u0bc6\u0bbe")]
    [InlineData("กินข้าว", "ข้าว")]
    [InlineData("Привет", "привет")]
    [InlineData("Тестовая группа", "тест")]
    [InlineData("İnşaat Işık", "inş ışık")]
    [InlineData("Báo cáo tiếng Việt được duyệt", "tieng viet duoc")]
    [InlineData("\u1110\u1166\u1109\u1173\u1110\u1173_\u1106\u1162\u11a8.txt", "테스트 .txt")]
    [InlineData("Lucía", "Lucia")]
    [InlineData("Τι θα γίνει με τα χρώματα?", "τι Θα Γιν")]
    [InlineData("Χρήστος", "χρη")]
    [InlineData("❤\ufe0f", "❤")]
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
    [InlineData("강남", "가")]
    [InlineData("사람", "사라")]
    [InlineData("\u1100\u1161\u11bc", "\u1100\u1161")]
    [InlineData("커피", "ㅋ")]
    [InlineData("ミス\u3099", "ミス")]
    [InlineData("ﾐｽﾞ", "ﾐｽ")]
    [InlineData("かめら", "カメラ")]
    [InlineData("きやく", "きゃく")]
    [InlineData("काम", "कम")]
    [InlineData("कुल", "कल")]
    [InlineData("हंस", "हस")]
    [InlineData("கொடு", "கெ")]
    [InlineData("กิน", "กน")]
    [InlineData("ข้าว", "ขาว")]
    [InlineData("room 1", "1\ufe0f\u20e3")]
    [InlineData("html", "™")]
    [InlineData("red box", "\u0301")]
    [InlineData("redbox", " ")]
    public void Another_text_is_not(string said, string typed) => Assert.False(new SearchText(typed).IsIn(said));

    [Fact]
    public void Every_part_of_a_text_is_found_in_either_case_through_the_index()
    {
        var random = new Random(25);
        string[] pieces =
        [
            .. "aZ ß\tİıſΣςǅÅÅﬃĳ㎏か語한가أةکך٣ொ%'ʼ\u0301\u064e\u0640\u200d\u00ad".Select(c => $"{c}"),
            "ｶﾞ",
            "𐐨",
            "😀",
            "𝐛",
        ];
        for (var round = 0; round < 20_000; round++)
        {
            var text = random.GetItems(pieces, random.Next(1, 12));
            var start = random.Next(text.Length);
            var part = string.Concat(text[start..random.Next(start + 1, text.Length + 1)]);
            var typed = random.Next(2) == 0 ? part.ToUpperInvariant() : part.ToLowerInvariant();
            Assert.True(new SearchText(typed).IsIn(string.Concat(text)), $"'{typed}' in '{string.Concat(text)}'");
            AssertListed(string.Concat(text), typed);
        }
    }

    private static void AssertListed(string said, string typed)
    {
        List<uint> keys = [];
        SearchKeys.Collect(new SaidEvent("ann", said), keys);
        Assert.True(SearchKeys.Of(new MessageQuery(typed)).All(keys.Contains), $"'{typed}' in '{said}'");
    }

    [Theory]
    [InlineData(@"\_\_init\_\_.py", "__init__.py")]
    [InlineData(@"C:\Users\\\_x", @"C:\Users\_x")]
    [InlineData(@"a\*b", @"a\*b")]
    public void A_text_is_found_as_it_is_shown_and_as_it_is_stored(string stored, string typed) =>
        Assert.True(new SearchText(typed).IsIn(SearchText.SearchableTextOf(new SaidEvent("ann", stored))));
}
