using System.Text;
using System.Xml;
using System.Xml.Linq;

namespace ActorCluster.Import;

/// <summary>
/// Parses Lobster's XML format, whose entries are named <c>Set</c> elements with a value and named <c>Call</c> elements
/// with arguments.
/// </summary>
internal static class XmlKeys
{
    private const int MaxDepth = 32;

    /// <summary>Reader settings that ignore DTDs and never load external resources.</summary>
    private static readonly XmlReaderSettings ReaderSettings = new()
    {
        DtdProcessing = DtdProcessing.Ignore,
        XmlResolver = null,
    };

    public static List<ForeignEntry> Parse(ForeignFile file)
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance); // For the encoding that the file declares.
        var xml = file.Bytes.AsSpan().TrimStart(" \t\r\n"u8).ToArray(); // XML allows nothing before its declaration.
        var skippedLines = file.Bytes.AsSpan(..^xml.Length).Count((byte)'\n');
        try
        {
            using (var depthCheck = XmlReader.Create(new MemoryStream(xml), ReaderSettings))
            {
                while (depthCheck.Read())
                    if (depthCheck is IXmlLineInfo at && depthCheck.Depth > MaxDepth)
                        throw file.ErrorAt(
                            at.LineNumber + skippedLines,
                            at.LinePosition,
                            $"elements are nested more than {MaxDepth} levels deep."
                        );
            }
            using var reader = XmlReader.Create(new MemoryStream(xml), ReaderSettings);
            return [.. FindEntries(XDocument.Load(reader, LoadOptions.SetLineInfo).Root!).Select(ToEntry)];
        }
        catch (XmlException cause)
        {
            throw file.ErrorAt(
                Math.Max(1, cause.LineNumber + skippedLines),
                Math.Max(1, cause.LinePosition),
                cause.Message.Split(" Line ")[0]
            );
        }

        ForeignEntry ToEntry(XElement entry)
        {
            var values = entry.DescendantsAndSelf().Where(e => !e.HasElements).ToList();
            var at = (IXmlLineInfo)entry;
            return new(
                NameOf(entry)!,
                values.ConvertAll(e => Attribute(e, "default") ?? e.Value.Trim()),
                file.DescribePosition(at.LineNumber + skippedLines, at.LinePosition)
            )
            {
                Labels = values.ConvertAll(e => Attribute(e, "name") ?? ""),
                IsNested = entry.Parent!.Parent is not null,
            };
        }
    }

    /// <summary>
    /// Returns the entries below an element. An entry that only wraps other entries is replaced by them, except for
    /// <c>addNode</c>, whose inner entries are its arguments.
    /// </summary>
    private static IEnumerable<XElement> FindEntries(XElement parent) =>
        parent
            .Elements()
            .SelectMany(child =>
                NameOf(child) is { } name
                && (
                    name.Equals("addNode", StringComparison.OrdinalIgnoreCase)
                    || !child.Descendants().Any(inner => NameOf(inner) is not null)
                )
                    ? [child]
                    : FindEntries(child)
            );

    private static string? NameOf(XElement element) =>
        element.Name.LocalName.ToLowerInvariant() is "set" or "call" ? Attribute(element, "name") : null;

    private static string? Attribute(XElement element, string name) =>
        element
            .Attributes()
            .FirstOrDefault(a => a.Name.LocalName.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?.Value.Trim();
}
