namespace ActorCluster.Hosting;

/// <summary>Finds the settings of a first trial that would lose or leak data in a published server.</summary>
internal static class TrialSettings
{
    private const string PublishedSecret = "only-for-a-trial";

    /// <param name="secret">The current secret.</param>
    /// <param name="configured">The setting that names the database, if the configuration has one.</param>
    /// <param name="newFile">The full path of the SQLite file, if the node would create it.</param>
    /// <param name="programFolder">The program's folder, with a separator at its end.</param>
    public static IEnumerable<string> Find(string? secret, string? configured, string? newFile, string programFolder)
    {
        if (secret == PublishedSecret)
            yield return "Cluster:Secret is the manual's example, which anybody can read. Outside the environment "
                + "Development, give one of your own, such as from: openssl rand -hex 32";
        if (
            newFile?.StartsWith(programFolder, StringComparison.Ordinal) == true
            && configured?.Contains(programFolder, StringComparison.Ordinal) == false
        )
            yield return $"Cluster:Store:Sqlite or the connection string has a relative path, so the node would create "
                + $"{newFile} in its own folder, and a release in another folder would start without the data. "
                + "Give the file's full path.";
    }
}
