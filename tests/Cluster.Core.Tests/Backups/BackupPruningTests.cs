using ActorCluster.Backups;

namespace ActorCluster.Tests.Backups;

public sealed class BackupPruningTests
{
    /// <param name="backups">
    /// The newest first. A digit counts only copies; a capital is a sound copy, a small letter not.
    /// </param>
    /// <param name="count">So many stay in any case.</param>
    /// <param name="needs">Of the others.</param>
    [Theory]
    [InlineData("0 0 3 0", 1, "0 3 0")]
    [InlineData("0a 0A 0A", 1, "1 1")]
    [InlineData("0A 0a 0A", 1, "0 0")]
    [InlineData("0 2ab 0AB 0C", 1, "2 2 0")]
    [InlineData("0a 1A", 0, "0 1")]
    public void An_old_backup_stays_for_an_only_copy_or_to_contradict_one_that_stays(
        string backups,
        int count,
        string needs
    )
    {
        var worth = backups
            .Split(' ')
            .Select(text => new BackupAssessment(text[0] - '0', Ids(text, char.IsUpper), Ids(text, char.IsLower)));

        Assert.Equal(needs, string.Join(' ', BackupPruning.CountNeededFiles(worth, count)));

        static HashSet<string> Ids(string text, Func<char, bool> which) =>
            [.. text.Where(which).Select(id => $"{id}".ToUpperInvariant())];
    }
}
