using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway.Tests;

/// <summary>Compares the manual's lists with the code, and checks its links and how it names versions.</summary>
public sealed class ManualTests
{
    private static readonly string[] s_manual =
    [
        "README.md",
        .. Files("docs", "*.md"),
        .. Files("examples", "README.md"),
    ];

    [Fact]
    public void The_design_lists_exactly_the_tables_that_the_code_names()
    {
        var named = Files("src", "*.cs").SelectMany(file => Find(Read(file), @"""(ac_[a-z0-9_]+)"""));
        var listed = Find(Read("docs/design.md"), @"^\|.*").SelectMany(row => Find(row, "`(ac_[a-z0-9_]+)`"));

        AssertSame(named, listed, "docs/design.md");
    }

    [Fact]
    public void The_protocol_lists_exactly_the_kinds_of_item_that_the_server_sends()
    {
        var sent = typeof(RoomEvent)
            .Assembly.GetTypes()
            .Where(type => type.IsSubclassOf(typeof(RoomEvent)) && !type.IsAbstract)
            .Select(type => ((RoomEvent)RuntimeHelpers.GetUninitializedObject(type)).Kind)
            .Append("digest"); // The gateway makes it from several events.

        AssertSame(sent, FirstColumn("docs/client-protocol.md", "| `kind` |"), "docs/client-protocol.md");
    }

    [Fact]
    public void The_guide_lists_exactly_the_packages_that_are_built()
    {
        var built = Files("src", "*.csproj")
            .Select(Read)
            .Where(project => project.Contains("<IsPackable>true", StringComparison.Ordinal))
            .Select(project => Find(project, "<PackageId>(.+)<").Concat(Find(project, "<AssemblyName>(.+)<")).First());

        AssertSame(built, FirstColumn("docs/guide.md", "| Package |"), "docs/guide.md");
    }

    [Fact]
    public void The_template_references_the_version_that_is_built() =>
        Assert.Equal(
            Find(File.ReadAllText(Path.Combine(Repository.Root, "Directory.Build.props")), "<Version>(.+)<"),
            Files("src", "Directory.Build.props").SelectMany(file => Find(Read(file), "<ActorClusterVersion>(.+)<"))
        );

    [Fact]
    public void The_manual_names_every_method_of_IChatRooms()
    {
        var named = s_manual.SelectMany(page => Find(Read(page), @"\w+Async\b"));

        AssertNone(
            typeof(IChatRooms)
                .GetMethods()
                .Select(method => method.Name)
                .Except(named)
                .Select(name => $"No page names {name}.")
        );
    }

    [Fact]
    public void The_manual_names_versions_by_their_numbers()
    {
        const string Relative =
            @"(?i)\b(?:previous|earlier|older|newer|former|last|this)\s+release\b|\brelease\s+without\b";
        const string Commit = @"\b(?=\d*[a-f])(?=[a-f]*\d)[0-9a-f]{7}\b";

        AssertNone(
            s_manual.SelectMany(page =>
                Find(Read(page), $"(?:{Relative})|{Commit}").Select(found => $"{page}: {found}")
            )
        );
    }

    [Fact]
    public void Every_relative_link_leads_to_a_file_and_heading()
    {
        string[] pages = [.. s_manual, "CHANGELOG.md", "CONTRIBUTING.md", "tests/releases/README.md"];
        var links = pages
            .SelectMany(page => Find(Prose(page), @"\]\((?!\w+:)([^)\s]+)\)").Select(link => (Page: page, Link: link)))
            .ToList();

        Assert.NotEmpty(links);
        AssertNone(links.Where(l => !Resolves(l.Page, l.Link)).Select(l => $"{l.Page}: {l.Link}"));
    }

    private static bool Resolves(string page, string link)
    {
        var parts = link.Split('#', 2);
        var target =
            parts[0].Length == 0 ? page : Path.Combine(Path.GetDirectoryName(page)!, Uri.UnescapeDataString(parts[0]));
        return Path.Exists(Path.Combine(Repository.Root, target))
            && (parts.Length == 1 || Anchors(target).Contains(parts[1]));
    }

    /// <summary>GitHub's rule: a heading in lower case, without punctuation, and with hyphens for spaces.</summary>
    private static IEnumerable<string> Anchors(string page) =>
        Find(Prose(page), "^#+ (.+)")
            .Select(heading => Regex.Replace(heading.ToLowerInvariant(), @"[^\w -]", "").Replace(' ', '-'));

    /// <summary>
    /// The code spans in the first column of the table whose first line starts with <paramref name="header" />.
    /// </summary>
    private static IEnumerable<string> FirstColumn(string page, string header) =>
        Read(page)
            .Split('\n')
            .SkipWhile(line => !line.StartsWith(header, StringComparison.Ordinal))
            .Skip(1)
            .TakeWhile(line => line.StartsWith('|'))
            .SelectMany(row => Find(row.Split('|')[1], "`([^`]+)`"));

    private static void AssertSame(IEnumerable<string> inCode, IEnumerable<string> onPage, string page)
    {
        var code = inCode.ToHashSet();
        var listed = onPage.ToHashSet();
        Assert.NotEmpty(code);
        AssertNone([
            .. code.Except(listed).Select(name => $"{page} omits {name}."),
            .. listed.Except(code).Select(name => $"{page} lists {name}, which the code does not have."),
        ]);
    }

    /// <summary>Shows all faults; <c>Assert.Empty</c> would cut the list short.</summary>
    private static void AssertNone(IEnumerable<string> faults)
    {
        var all = string.Join('\n', faults);
        Assert.True(all.Length == 0, all);
    }

    /// <summary>Each match's last group, or the whole match if the pattern has no groups.</summary>
    private static IEnumerable<string> Find(string text, string pattern) =>
        Regex.Matches(text, pattern, RegexOptions.Multiline).Select(match => match.Groups[^1].Value);

    private static string Prose(string page) => Regex.Replace(Read(page), "```.*?```", "", RegexOptions.Singleline);

    private static string Read(string file) =>
        File.ReadAllText(Path.Combine(Repository.Root, file)).ReplaceLineEndings("\n");

    private static IEnumerable<string> Files(string folder, string pattern) =>
        Directory
            .EnumerateFiles(Path.Combine(Repository.Root, folder), pattern, SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(Repository.Root, file))
            .Where(file => !file.Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj"));
}
