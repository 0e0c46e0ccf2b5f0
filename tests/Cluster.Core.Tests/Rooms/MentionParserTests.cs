using ActorCluster.ChatRooms;

namespace ActorCluster.Tests.Rooms;

public sealed class MentionParserTests
{
    private static readonly string[] s_names =
    [
        "jo",
        "jo-anne",
        "sam",
        "sam.lee",
        "Kay",
        "Kay Lee",
        "李明",
        "李明华",
        "राम",
        "रामेश",
        "Zoe",
        "Zoë",
        "Игорь",
        "ida_b",
        "철수",
        "a@acme.org",
    ];

    private static readonly string[] s_pieces =
    [
        "@",
        "＠",
        "`",
        "```",
        "~~~",
        "\n",
        "\n\n",
        " ",
        "_",
        "-",
        ".",
        "/",
        "(",
        ")",
        "\\",
        "https://",
        "a.bc/",
        "\u0308",
        "\u0947",
        "\u200d",
        "\u200b",
        "\ufe0f",
        "\0",
        "😀",
        "𠮷",
        "ß",
        "İ",
        "7",
        .. s_names,
    ];

    [Theory]
    [InlineData("@ANN!", "ann", "ann")]
    [InlineData("(@ann lee) and @kim, @kim", "ann|u2=Ann Lee|@kim", "u2|@kim")]
    [InlineData("@ann", "ann|u2=Ann", "ann|u2")]
    [InlineData("@anna @ ann @", "ann", "")]
    [InlineData(
        "@jo-anne @sam.lee @Kay Lee @李明华",
        "jo|jo-anne|sam|sam.lee|Kay|Kay Lee|李明|李明华",
        "jo-anne|sam.lee|Kay Lee|李明华"
    )]
    [InlineData("@Kay\nLee", "Kay|Kay Lee", "Kay")]
    [InlineData("@Kay\u00a0Lee", "Kay|Kay Lee", "Kay Lee")]
    [InlineData("@max-power @max.lee @max_ @max_x @max2 @max/node @max@example.org", "max", "")]
    [InlineData("@a. @b- @c... @d's @e--yes @f-@g @h/@i *@j*", "a|b|c|d|e|f|g|h|i|j", "a|b|c|d|e|f|g|h|i|j")]
    [InlineData("@test.: hello @ninja. around", "test.|test|ninja", "test.|ninja")]
    [InlineData("@bob@acme.org, look", "bob|bob@acme.org|acme", "bob@acme.org")]
    [InlineData("@o’brien", "o|O'Brien", "O'Brien")]
    public void The_longest_whole_name_is_mentioned(string text, string members, string users) =>
        Assert.Equal(users, UsersIn(text, members));

    [Theory]
    [InlineData("＠田中 さん", "田中", "田中")]
    [InlineData("ねえ@田中さん、@bobさん @张三ok吗", "田中|bob|张三", "田中|bob|张三")]
    [InlineData("＠ｂｏｂ　@철수님", "Bob|철수", "Bob|철수")]
    [InlineData("@アンナ @田中2", "アン|田中", "")]
    [InlineData("@रामेश @रामन", "राम", "")]
    [InlineData("@राम, @रामेश", "राम|रामेश", "राम|रामेश")]
    [InlineData("@علی\u200cرضا", "علی", "")]
    [InlineData("@\u2068دانا\u2069 مرحبا", "دانا", "دانا")]
    [InlineData("@Zoe\u0308", "Zoë|Zoe", "Zoë")]
    [InlineData("@ZOË", "Zoe\u0308|Zoe", "Zoe\u0308")]
    [InlineData("@Zoe\u0308 @Zoë", "Zoe", "")]
    [InlineData("@ΝΊΚΟΣ @ışık @ИГОРЬ", "Νίκος|Işık|Игорь", "Νίκος|Işık|Игорь")]
    public void Names_are_found_in_every_script_and_form(string text, string members, string users) =>
        Assert.Equal(users, UsersIn(text, members));

    [Theory]
    [InlineData("https://example.org/@ida/post")]
    [InlineData("see https://example.org/@ida and example.org/@ida")]
    [InlineData("https://example.org/wiki/東京_(1)?by=@ida")]
    [InlineData("josé@ida.org jose\u0301@ida иван@ida x_@ida 田中@ida.jp")]
    [InlineData("`@ida/node` `Hello @ida world` ``a ` @ida``")]
    [InlineData("```js\nHello @ida\n\n@ida\n```")]
    [InlineData("> ~~~\n> @ida")]
    [InlineData("```\nfence = '```';\n@ida\n```")]
    [InlineData("@\u200bida")]
    public void Addresses_and_code_mention_nobody(string text) => Assert.Equal("", UsersIn(text, "ida"));

    [Theory]
    [InlineData("_@ida_")]
    [InlineData("__thank you, @ida__!")]
    [InlineData("a lone ` and @ida")]
    [InlineData("`one\n\n@ida two`")]
    [InlineData("`a` @ida `b`")]
    [InlineData("\\` @ida `")]
    [InlineData("```\ncode\n```\n@ida")]
    [InlineData("[it](https://example.org/a)@ida")]
    [InlineData("https://example.org/a、@idaさん")]
    [InlineData("@ida:https://example.org")]
    [InlineData("@sam.lee/@ida")]
    [InlineData("thanks...@ida")]
    public void Markup_around_a_mention_leaves_it(string text) => Assert.Equal("ida", UsersIn(text, "ida"));

    [Fact]
    public void One_message_mentions_a_bounded_number_of_users()
    {
        var users = Enumerable.Range(0, 200).Select(number => $"u{number}").ToList();
        var names = new MentionNames(users.Select(user => (user, "All")));

        Assert.Equal(
            users[..MentionParser.UsersMax],
            MentionParser.UsersIn(string.Concat(users.Select(user => $"@{user} ")), names)
        );
        Assert.Equal(MentionParser.UsersMax, MentionParser.UsersIn("@all", names).Count);
        Assert.Empty(MentionParser.UsersIn($"{new string('@', 8_000)} @u1", names));
    }

    [Fact]
    public void Random_messages_mention_exactly_the_names_that_were_put_into_their_prose()
    {
        string[] mentioning = ["@{0}", "(@{0})", "@{0}.", "＠{0}、", "**@{0}**", "_@{0}_", "@{0}: ok", "- @{0}?"];
        string[] silent =
        [
            "{0}",
            "`@{0}`",
            "``x ` @{0}``",
            "\n```\n@{0}\n```\n",
            "https://example.org/@{0}",
            "josé@{0}",
            "@{0}\u0489",
            "@{0}9x",
        ];
        var random = new Random(7);
        for (var round = 0; round < 500; round++)
        {
            List<string> meant = [];
            List<string> parts = [];
            foreach (var name in random.GetItems(s_names, 5))
            {
                var isMeant = random.Next(2) == 0;
                var typed = random.Next(3) switch
                {
                    0 => name.ToUpperInvariant(),
                    1 => name.Replace("ë", "e\u0308", StringComparison.Ordinal),
                    _ => name,
                };
                var form = random.GetItems(isMeant ? mentioning : silent, 1)[0];
                if (!isMeant && name.Contains(' ', StringComparison.Ordinal))
                    continue; // Its first word would be another member's name.
                if (!isMeant && name == "李明华")
                    continue; // So would its first two characters.
                parts.Add(form.Replace("{0}", typed, StringComparison.Ordinal));
                if (isMeant)
                    meant.Add(name);
            }

            var text = string.Join(" and ", parts);
            Assert.Equal((text, string.Join('|', meant.Distinct())), (text, UsersIn(text, string.Join('|', s_names))));
        }
    }

    /// <summary>
    /// Reads and large rooms rely on this: they look for candidates first, and resolve against those.
    /// </summary>
    [Fact]
    public void In_any_text_the_candidates_decide_as_all_members_do()
    {
        var all = NamesOf(s_names);
        var random = new Random(11);
        var mentions = 0;
        for (var round = 0; round < 1_500; round++)
        {
            var text = string.Concat(
                random.GetItems(s_pieces, random.Next(1, 20)).Select(piece => random.Next(4) == 0 ? $"@{piece}" : piece)
            );
            var users = MentionParser.UsersIn(text, all);
            mentions += users.Count;

            Assert.Equal(users, MentionParser.UsersIn(text, NamesOf(MentionParser.CandidatesIn(text, all).Distinct())));
            Assert.All(users, user => Assert.Contains(user, MentionParser.CandidatesIn(text, NamesOf([user]))));
            Assert.Empty(MentionParser.UsersIn($"~~~~~~~~~~~~~~~~\n{text}", all));
        }

        Assert.InRange(mentions, 60, int.MaxValue);
    }

    /// <summary>Members are separated by bars, and a display name follows an equals sign.</summary>
    private static string UsersIn(string text, string members) =>
        string.Join('|', MentionParser.UsersIn(text, NamesOf(members.Split('|'))));

    private static MentionNames NamesOf(IEnumerable<string> members) =>
        new(
            members
                .Select(member => member.Split('='))
                .Select(member => (member[0], member.ElementAtOrDefault(1) ?? ""))
        );
}
