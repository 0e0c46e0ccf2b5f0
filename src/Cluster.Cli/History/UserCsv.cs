using ActorCluster.Common;
using ActorCluster.History;
using Microsoft.VisualBasic.FileIO;

namespace ActorCluster.Cli.History;

/// <summary>Reads a mapping of users, as a spreadsheet saves it: the source's user, and then their new id.</summary>
/// <param name="Ids">The new id of each of the source's users. A heading maps a user whom no source has.</param>
/// <param name="Names">The display name of each new id, from a third column whose heading ends with "name".</param>
internal sealed record UserCsv(Dictionary<string, string> Ids, Dictionary<string, string> Names)
{
    public const string EncodingFlag = "--encoding";

    private const int BytesMax = 64 << 20;

    private static readonly char[] s_separators = ['\t', ';', ','];

    /// <summary>The first row's user, unless that row looks like an address or ids.</summary>
    public string? Heading =>
        Ids.Take(1).FirstOrDefault(row => !$"{row.Key}{row.Value}".Any(c => c == '@' || char.IsAsciiDigit(c))).Key;

    /// <summary>A row without a new id maps nobody.</summary>
    /// <exception cref="HistoryException">The file is invalid.</exception>
    public static UserCsv Read(string path, string? encodingName)
    {
        var place = new ArchivePlace(path);
        if (new FileInfo(path) is not { Exists: true, Length: <= BytesMax })
            throw place.Error($"there is no such file, or it is larger than {ByteSize.Describe(BytesMax)}.");
        var bytes = File.ReadAllBytes(path);
        if (bytes.AsSpan().StartsWith("PK\u0003\u0004"u8))
            throw place.Error("this is a workbook. Save it as CSV.");
        var encoding = TextFile.EncodingOf(encodingName, EncodingFlag);
        var text = TextFile.TryDecode(bytes, encoding)
            ?? throw place.Error(TextFile.DescribeMismatch(encoding, EncodingFlag));
        var first = text.TrimStart('\r', '\n').Split(['\r', '\n'], 2)[0];
        var separator = first is ['s', 'e', 'p', '=', var declared]
            ? declared
            : s_separators.MaxBy(one => first.Count(one));
        using var parser = new TextFieldParser(new StringReader(text)) { Delimiters = [$"{separator}"] };
        Dictionary<string, string> ids = new(StringComparer.Ordinal);
        Dictionary<string, string> names = new(StringComparer.Ordinal);
        var hasNames = false;
        try
        {
            while (!parser.EndOfData)
            {
                place = place with { Line = parser.LineNumber };
                var fields = parser.ReadFields();
                if (ids.Count > 0 && fields is [var whole] && whole.AsSpan().ContainsAny(s_separators))
                    throw place.Error(
                        $"the columns are not separated by '{separator}', as those of the first row are."
                    );
                if (fields is not [{ Length: > 0 } user, { Length: > 0 } id, .. var rest])
                    continue;
                if (ids.Count == 0)
                    hasNames =
                        rest is [var heading, ..] && heading.EndsWith("name", StringComparison.OrdinalIgnoreCase);
                else if (hasNames && rest is [{ Length: > 0 } name, ..])
                    names[id] = name;
                if (!ids.TryAdd(user, UserMapping.Validate(id, place)) && ids[user] != id)
                    throw place.Error($"{user} is mapped to both {ids[user]} and {id}. Keep one.");
            }
        }
        catch (MalformedLineException cause)
        {
            throw (place with { Line = cause.LineNumber }).Error("a quotation mark is not closed.", cause);
        }
        return ids.Count > 0
            ? new(ids, names)
            : throw new ArchivePlace(path).Error("no row has two columns: the source's user, and their new id.");
    }
}
