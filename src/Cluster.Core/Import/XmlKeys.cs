using System.Xml;
using System.Xml.Linq;
using ActorCluster.Common;

namespace ActorCluster.Import;

/// <summary>Lobster's form: <c>Set</c> with a value and <c>Call</c> with arguments, each with a name.</summary>
internal static class XmlKeys
{
    private const int DepthMax = 32;

    private static readonly XmlReaderSettings Closed = new()
    {
        DtdProcessing = DtdProcessing.Ignore,
        XmlResolver = null,
    };

    public static List<ForeignKey> Of(ForeignFile file)
    {
        var text = file.Text.TrimStart(); // Nothing may stand before a declaration.
        var skipped = file.Text.AsSpan(0, file.Text.Length - text.Length).Count('\n');
        try
        {
            using (var depths = XmlReader.Create(new StringReader(text), Closed))
            {
                while (depths.Read())
                    if (depths is IXmlLineInfo at && depths.Depth > DepthMax)
                        throw file.Fault(
                            at.LineNumber + skipped,
                            at.LinePosition,
                            $"more than {DepthMax} elements lie in each other."
                        );
            }
            using var reader = XmlReader.Create(new StringReader(text), Closed);
            return [.. Below(XDocument.Load(reader, LoadOptions.SetLineInfo).Root!).Select(Key)];
        }
        catch (XmlException broken)
        {
            throw file.Fault(
                Math.Max(1, broken.LineNumber + skipped),
                Math.Max(1, broken.LinePosition),
                broken.Message.Split(" Line ")[0]
            );
        }

        ForeignKey Key(XElement entry)
        {
            var (values, at) = (entry.DescendantsAndSelf().Where(e => !e.HasElements).ToList(), (IXmlLineInfo)entry);
            return new(
                NameOf(entry)!,
                values.ConvertAll(e => Attribute(e, "default") ?? e.Value.Trim()),
                file.Place(at.LineNumber + skipped, at.LinePosition)
            )
            {
                Labels = values.ConvertAll(e => Attribute(e, "name") ?? ""),
                IsNested = entry.Parent!.Parent is not null,
            };
        }
    }

    /// <summary>An entry that only wraps others stands for those; what a node is made of belongs to it.</summary>
    private static IEnumerable<XElement> Below(XElement parent) =>
        parent
            .Elements()
            .SelectMany(child =>
                NameOf(child) is { } name
                && (
                    name.Equals("addNode", StringComparison.OrdinalIgnoreCase)
                    || !child.Descendants().Any(inner => NameOf(inner) is not null)
                )
                    ? [child]
                    : Below(child)
            );

    private static string? NameOf(XElement element) =>
        element.Name.LocalName.ToLowerInvariant() is "set" or "call" ? Attribute(element, "name") : null;

    private static string? Attribute(XElement element, string name) =>
        element
            .Attributes()
            .FirstOrDefault(a => a.Name.LocalName.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?.Value.Trim();
}
