using System.Collections;
using System.CommandLine;
using ActorCluster.Common;
using ActorCluster.Files;
using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Cli;

/// <summary>The file stores that a verb has: what a node would take from the environment, and over that what <c>--files</c> says.</summary>
internal static class FileOption
{
    private const string Section = "Cluster:Files:";

    public static readonly Option<string[]> Settings = new("--files")
    {
        Description =
            "A setting of Cluster:Files, such as Folder=/mnt/chat; else Cluster__Files__Folder. May be repeated.",
        Recursive = true,
    };

    /// <exception cref="RefusalException">A setting is wrong.</exception>
    public static FileContents Open(ParseResult given, StoreAddress store)
    {
        var values = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (DictionaryEntry variable in Environment.GetEnvironmentVariables())
        {
            if (KeyOf($"{variable.Key}").StartsWith(Section, StringComparison.OrdinalIgnoreCase))
                values[KeyOf($"{variable.Key}")] = $"{variable.Value}";
        }

        foreach (var setting in given.GetValue(Settings) ?? [])
        {
            if (setting.Split('=', 2) is not [var name, var value])
                throw new RefusalException("--files takes KEY=VALUE, such as Folder=/mnt/chat.");
            var key = KeyOf(name);
            values[key.StartsWith(Section, StringComparison.OrdinalIgnoreCase) ? key : Section + key] = value;
        }

        var options = new ClusterOptions();
        if (ClusterOptionsBinder.Bind(options, values).AddRange(options.Files.Faults()) is [var fault, ..])
            throw new RefusalException(fault);
        var contents = new FileContents(store);
        contents.Stores.Configure(options.Files, S3Services.Support, []);
        if (SecretOfEnvironment() is { Length: > 0 } secret)
            contents.Owners.Secrets = CommaList.Split(secret);
        return contents;
    }

    /// <exception cref="RefusalException">The database has no tables for file stores.</exception>
    public static async Task ExpectTablesAsync(StoreAddress store)
    {
        try
        {
            var tables = await StoreOption.ReadAsync(store, view => Task.FromResult(view.Tables)).ConfigureAwait(false);
            if (!tables.Contains(FileTables.ObjectsName))
                throw new RefusalException(
                    "no node of this version has used the database yet. Update the nodes first."
                );
        }
        catch (FormerStoreException)
        {
            throw new RefusalException(
                $"no node of this engine has used {StoreLocation.Describe(store)}. Specify the cluster's database."
            );
        }
    }

    private static string? SecretOfEnvironment() =>
        Environment.GetEnvironmentVariable("Cluster__SecretFile") is { Length: > 0 } file
            ? SecretFiles.Read("Cluster__SecretFile", file)
            : Environment.GetEnvironmentVariable("Cluster__Secret");

    private static string KeyOf(string name) => name.Trim().Replace("__", ":", StringComparison.Ordinal);
}
