using System.Collections.Concurrent;
using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace ActorCluster.MultiNode.Tests.Reference;

/// <summary>Reads the XML documentation that the compiler has written beside an assembly, as Markdown.</summary>
internal static class CodeDocs
{
    private static readonly ConcurrentDictionary<Assembly, Dictionary<string, XElement>> s_members = new();

    /// <exception cref="InvalidOperationException">The member has no summary.</exception>
    public static string Summary(MemberInfo member) =>
        Part(member, "summary") ?? throw new InvalidOperationException($"{IdOf(member)} needs a <summary>.");

    public static string? Part(MemberInfo member, string tag) =>
        s_members.GetOrAdd(member.Module.Assembly, Load).GetValueOrDefault(IdOf(member))?.Element(tag) is { } part
            ? ToMarkdown(part)
            : null;

    /// <summary>A class's public constants, in the order of their declarations.</summary>
    public static IEnumerable<(string Value, FieldInfo Field)> Constants(Type type) =>
        type.GetFields()
            .Where(field => field.IsLiteral && field.FieldType == typeof(string))
            .OrderBy(field => field.MetadataToken)
            .Select(field => ((string)field.GetRawConstantValue()!, field));

    public static string ToMarkdown(XElement part) =>
        Regex.Replace(string.Concat(part.Nodes().Select(Render)), @"\s+", " ").Trim();

    private static string Render(XNode node) =>
        node switch
        {
            XText text => Page.Escape(text.Value),
            XElement { Name.LocalName: "c" } code => $"`{code.Value}`",
            XElement { Name.LocalName: "see", IsEmpty: true } link => $"`{NameOf(link.FirstAttribute!.Value)}`",
            XElement { Name.LocalName: "para" } paragraph => $" {ToMarkdown(paragraph)} ",
            _ => throw new InvalidOperationException($"The reference cannot show {node}."),
        };

    /// <summary>Turns "M:Namespace.Type.Method``1(System.String)" into "Method".</summary>
    private static string NameOf(string reference) => reference.Split('(', '`')[0].Split('.', ':')[^1];

    private static string IdOf(MemberInfo member) =>
        member switch
        {
            Type type => $"T:{type.FullName}",
            _ => $"{(member is FieldInfo ? 'F' : 'P')}:{member.DeclaringType!.FullName}.{member.Name}",
        };

    private static Dictionary<string, XElement> Load(Assembly assembly) =>
        XDocument
            .Load(Path.ChangeExtension(assembly.Location, ".xml"), LoadOptions.PreserveWhitespace)
            .Descendants("member")
            .DistinctBy(member => member.Attribute("name")!.Value)
            .ToDictionary(member => member.Attribute("name")!.Value);
}
