namespace ActorCluster.MultiNode.Tests.Reference;

public sealed class ContainerfileTests
{
    [Theory]
    [InlineData("Containerfile")]
    [InlineData("Containerfile.tool")]
    public void All_that_an_image_copies_exists(string name)
    {
        var copied = File.ReadLines(Path.Combine(Repository.Root, "deploy", name))
            .SelectMany(line => line.Split(' ') is ["COPY", not "--from=build", _, ..] words ? words[1..^1] : []);

        Assert.NotEmpty(copied);
        Assert.All(copied, path => Assert.NotEmpty(Directory.GetFileSystemEntries(Repository.Root, path)));
    }
}
