using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.UserData;

namespace ActorCluster.Tests.UserData;

public sealed class ExportNameTests
{
    [Theory]
    [InlineData("a", 251, ".pdf", 251, ".pdf")]
    [InlineData("会", 200, ".pdf", 83, ".pdf")]
    [InlineData("😀", 100, "", 63, "")]
    [InlineData("é", 200, ".会会会会会会会会会会会会会会会会会会会会", 127, "")]
    public void A_name_has_at_most_255_bytes_and_keeps_its_extension(
        string letter,
        int count,
        string ending,
        int kept,
        string keptEnding
    )
    {
        var file = new RoomFile("id", string.Concat(Enumerable.Repeat(letter, count)) + ending, "", 1);

        var name = ExportJson.PathOf(file)["files/id/".Length..];

        Assert.InRange(Encoding.UTF8.GetByteCount(name), 1, 255);
        Assert.StartsWith(string.Concat(Enumerable.Repeat(letter, kept)) + keptEnding, name, StringComparison.Ordinal);
    }
}
