using System.Globalization;
using System.Xml.Linq;

namespace ActorCluster.MultiNode.Tests.Reference;

public sealed class ReferenceTests
{
    public static TheoryData<string> Names => [.. ReferencePages.All.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_committed_page_is_what_docs_sh_writes(string name) =>
        Assert.Equal(
            ReferencePages.All[name]().ToString(),
            File.ReadAllText(Path.Combine(ReferencePages.Folder, name)).ReplaceLineEndings("\n")
        );

    [Fact]
    public void The_folder_has_only_generated_pages_and_the_conference_protocol() =>
        Assert.Equal(
            ReferencePages.All.Keys.Append("conference-protocol.md").Order(),
            Directory.EnumerateFiles(ReferencePages.Folder).Select(Path.GetFileName).Order()
        );

    [Theory]
    [InlineData("Ends\n    with <c>a*</c>.", "Ends with `a*`.")]
    [InlineData("""See <see cref="M:A.B.Run``1(System.String)"/>.""", "See `Run`.")]
    [InlineData("A &lt;b&gt; or * in snake_case", @"A \<b> or \* in snake_case")]
    public void Documentation_becomes_one_line_of_Markdown(string xml, string markdown) =>
        Assert.Equal(markdown, CodeDocs.ToMarkdown(XElement.Parse($"<summary>{xml}</summary>")));

    [Theory]
    [InlineData("00:01:30", "90 s")]
    [InlineData("00:00:00.250", "250 ms")]
    [InlineData("1.00:00:00", "1 day")]
    [InlineData("365.00:00:00", "365 days")]
    public void A_duration_is_shown_in_its_largest_whole_unit(string duration, string shown) =>
        Assert.Equal(shown, SettingsPage.Format(TimeSpan.Parse(duration, CultureInfo.InvariantCulture)));
}
