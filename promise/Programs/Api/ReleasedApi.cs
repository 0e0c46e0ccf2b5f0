namespace Promise.Api;

/// <summary>The members of released packages, as <c>api/COMMIT/PACKAGE.txt</c> lists them.</summary>
internal static class ReleasedApi
{
    /// <summary>One for each list.</summary>
    /// <param name="lists">A folder for each release.</param>
    /// <param name="builds">Folders of today's assemblies.</param>
    public static IEnumerable<Check> Checks(string lists, IReadOnlyCollection<string> builds) =>
        from list in Directory.GetFiles(lists, "*.txt", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
        let package = Path.GetFileNameWithoutExtension(list)
        select new Check($"{package} has all that it had in {Path.GetFileName(Path.GetDirectoryName(list))}", () =>
        {
            var today = PublicMembers.Of(builds.Select(b => Path.Combine(b, $"{package}.dll")).First(File.Exists));
            Expect.Contains(today, File.ReadLines(list));
            return Task.CompletedTask;
        });

    public static void Write(string assembly, string into)
    {
        Directory.CreateDirectory(into);
        File.WriteAllLines(Path.Combine(into, $"{Path.GetFileNameWithoutExtension(assembly)}.txt"), PublicMembers.Of(assembly));
    }
}
