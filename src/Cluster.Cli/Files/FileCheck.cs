using ActorCluster.Diagnosis;
using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Cli.Files;

/// <summary>The part of <c>actorcluster check</c> that concerns uploaded files. It writes nothing.</summary>
internal static class FileCheck
{
    private const string UndoAdvice = "To have a later loss reported, run: actorcluster files put-back";

    /// <summary>
    /// Checks every file by reading its last byte or, with <paramref name="comparesContents"/>, all of it. It also
    /// looks for objects that the database does not know.
    /// </summary>
    public static async Task<List<Finding>> RunAsync(
        FileContents contents,
        bool comparesContents,
        FileProgress progress,
        CancellationToken cancel
    )
    {
        var inventory = new FileInventory(contents);
        Dictionary<string, string> unusable = [];
        var usage = await inventory.ReadUsageAsync().ConfigureAwait(false);
        progress.Begin("checking files", usage.Sum(store => store.Files));
        await foreach (var file in inventory.AllAsync().ConfigureAwait(false))
        {
            try
            {
                if (unusable.ContainsKey(file.Store))
                    continue;
                var check = comparesContents ? contents.VerifyAsync(file, cancel) : contents.CheckAsync(file, cancel);
                if (await check.ConfigureAwait(false) is { } problem)
                    progress.Skip(file, problem);
                else if (file.IsGivenUp && comparesContents)
                    progress.Note($"The file {file.Id} was given up, but is intact. {UndoAdvice}");
                progress.Count(file.Bytes);
            }
            catch (CallFailedException cause)
            {
                unusable[file.Store] = cause.Message;
            }
        }

        List<string> errors = [.. unusable.Values, .. progress.Problems];
        if (progress.Skipped > 0)
            errors.Add(
                $"In all, {progress.Skipped} files are lost, damaged or unreadable. {FileInventory.PutBackAdvice}"
            );
        List<string?> warnings = [FileInventory.BorrowedWarning(usage), .. progress.Notes];
        if (progress.Skipped > 0)
            warnings.AddRange(
                (await contents.Locations.FindMismatchesAsync().ConfigureAwait(false)).Select(mismatch => mismatch.Text)
            );
        foreach (var store in contents.Stores.External.Where(store => !unusable.ContainsKey(store.Name)))
        {
            try
            {
                warnings.Add(await contents.Strays.WarningAsync(store, cancel).ConfigureAwait(false));
            }
            catch (CallFailedException cause)
            {
                warnings.Add(cause.Message);
            }
        }

        return
        [
            .. errors.Select(text => new Finding(Codes.Files, IsFault: true, text)),
            .. warnings.OfType<string>().Select(text => new Finding(Codes.Files, IsFault: false, text)),
        ];
    }
}
