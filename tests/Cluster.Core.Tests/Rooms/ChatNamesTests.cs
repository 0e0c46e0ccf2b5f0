using ActorCluster.ChatRooms;

namespace ActorCluster.Tests.Rooms;

public class ChatNamesTests
{
    [Theory]
    [InlineData("r")]
    [InlineData("café à Paris #1")]
    [InlineData("日本語 😀")]
    public void A_name_of_characters_is_taken(string name) => Assert.Equal(name, ChatNames.ValidateRoom(name));

    [Theory]
    [InlineData("cafe\u0301", "caf\u00e9")]
    [InlineData(" raku\u00a0\u200b", "raku")]
    [InlineData("a \u2003 b", "a b")]
    [InlineData("\u202eeve", "eve")]
    [InlineData(
        "👨‍👩‍👧‍👦👨‍👩‍👧‍👦👨‍👩‍👧‍👦👨‍👩‍👧‍👦👨‍👩‍👧‍👦👨‍👩‍👧‍👦",
        "👨‍👩‍👧‍👦👨‍👩‍👧‍👦👨‍👩‍👧‍👦👨‍👩‍👧‍👦👨‍👩‍👧‍👦👨‍👩‍👧‍👦"
    )] // Six characters to people.
    public void Names_that_look_alike_are_one(string name, string form) =>
        Assert.Equal(form, ChatNames.ValidateRoom(name));

    [Theory]
    [InlineData(" ")]
    [InlineData("\u200b")]
    [InlineData("\u3164\u200d")]
    [InlineData("\u0301")]
    public void A_room_has_a_name_that_can_be_seen(string name) =>
        Assert.Contains(
            "no visible characters",
            Assert.Throws<ArgumentException>(() => ChatNames.ValidateRoom(name)).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("", "0 characters")]
    [InlineData("12345678901234567890123456789012345678901234567890123456789012345", "65 characters")]
    [InlineData("a\nb", "control character")]
    public void Another_one_is_refused_in_words(string name, string word)
    {
        Assert.Contains(
            word,
            Assert.Throws<ArgumentException>(() => ChatNames.ValidateRoom(name)).Message,
            StringComparison.Ordinal
        );
        Assert.Contains(
            word,
            Assert.Throws<ArgumentException>(() => ChatNames.ValidateUser(name)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Half_a_character_is_none()
    {
        foreach (var name in (string[])["😀"[..1], "😀"[1..], "a" + "😀"[1..] + "😀"[..1]])
            Assert.Contains(
                "half a surrogate pair",
                Assert.Throws<ArgumentException>(() => ChatNames.ValidateRoom(name)).Message,
                StringComparison.Ordinal
            );
    }

    [Fact]
    public void A_text_is_cut_between_characters() =>
        Assert.Throws<ArgumentException>(() => ChatNames.ValidateText("😀"[..1]));
}
