using System.CommandLine;
using ActorCluster.Common;
using ActorCluster.Files;
using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Cli;

/// <summary>
/// The <c>--files</c> option. It configures a verb's file stores, the places that hold uploaded files: the database, a
/// folder or S3. The settings come from the environment variables that a node would use, overridden by the option's
/// values.
/// </summary>
internal static class FileOption
{
    private const string Section = "Cluster:Files:";

    public static readonly Option<string[]> Settings = new("--files")
    {
        Description =
            "A setting of Cluster:Files, such as Folder=/mnt/chat. Overrides Cluster__Files__Folder. May be repeated.",
        Recursive = true,
    };

    /// <summary>Opens the configured file stores.</summary>
    /// <exception cref="RejectionException">A setting is invalid.</exception>
    public static FileContents Open(ParseResult parseResult, StoreAddress store)
    {
        var contents = new FileContents(store);
        Configure(parseResult, contents);
        return contents;
    }

    /// <exception cref="RejectionException">A setting is invalid.</exception>
    public static void Configure(ParseResult parseResult, FileContents contents)
    {
        var values = NodeEnvironment.Read(Section);
        foreach (var setting in parseResult.GetValue(Settings) ?? [])
        {
            if (setting.Split('=', 2) is not [var name, var value])
                throw new RejectionException("--files takes KEY=VALUE, such as Folder=/mnt/chat.");
            var key = NodeEnvironment.KeyOf(name);
            values[key.StartsWith(Section, StringComparison.OrdinalIgnoreCase) ? key : Section + key] = value;
        }

        var options = new ClusterOptions();
        if (ClusterOptionsBinder.Bind(options, values).AddRange(options.Files.Validate()) is [var error, ..])
            throw new RejectionException(error);
        contents.Stores.Configure(options.Files, S3Services.Support, []);
        if (ReadSecretFromEnvironment() is { Length: > 0 } secret)
            contents.Owners.Secrets = CommaList.Split(secret);
    }

    /// <summary>Checks that the database has the tables for file stores.</summary>
    /// <exception cref="RejectionException">The database has no tables for file stores.</exception>
    public static Task RequireTablesAsync(StoreAddress store) => StoreOption.ReadAsync(store, async view =>
        {
            await view.RejectTooOldNodesAsync().ConfigureAwait(false);
            return view.Tables.Contains(FileTables.ObjectsName)
                ? true
                : throw new RejectionException(
                    "no node of this version with ActorCluster.Core has used the database yet. Update the nodes first."
                );
        });

    private static string? ReadSecretFromEnvironment() =>
        Environment.GetEnvironmentVariable("Cluster__SecretFile") is { Length: > 0 } file
            ? SecretFiles.Read("Cluster__SecretFile", file)
            : Environment.GetEnvironmentVariable("Cluster__Secret");
}
