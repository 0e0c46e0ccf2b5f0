using ActorCluster.Common;
using ActorCluster.History;
using Microsoft.VisualBasic.FileIO;

namespace ActorCluster.Cli.History;

/// <summary>Reads a mapping of users, as a spreadsheet saves it: the source's user, and then their new id.</summary>
internal static class UserCsv
{
    private const int BytesMax = 64 << 20;

    private static readonly char[] s_separators = ['\t', ';', ','];

    /// <summary>A heading maps a user whom no source has. A row without a new id maps nobody.</summary>
    /// <exception cref="HistoryException">The file is invalid.</exception>
    public static Dictionary<string, string> Read(string path)
    {
        var place = new ArchivePlace(path);
        if (new FileInfo(path) is not { Exists: true, Length: <= BytesMax })
            throw place.Error($"there is no such file, or it is larger than {ByteSize.Describe(BytesMax)}.");
        var bytes = File.ReadAllBytes(path);
        if (bytes.AsSpan().StartsWith("PK\u0003\u0004"u8))
            throw place.Error("this is a workbook. Save it as CSV.");
        var text = ForeignFile.Decode(bytes);
        var first = text.TrimStart('\n').Split('\n', 2)[0];
        var separator = first is ['s', 'e', 'p', '=', var declared]
            ? declared
            : s_separators.MaxBy(one => first.Count(one));
        using var parser = new TextFieldParser(new StringReader(text)) { Delimiters = [$"{separator}"] };
        Dictionary<string, string> ids = new(StringComparer.Ordinal);
        try
        {
            while (!parser.EndOfData)
            {
                place = place with { Line = parser.LineNumber };
                if (parser.ReadFields() is not [{ Length: > 0 } user, { Length: > 0 } id, ..])
                    continue;
                if (!ids.TryAdd(user, UserMapping.Validate(id, place)) && ids[user] != id)
                    throw place.Error($"{user} is mapped to both {ids[user]} and {id}. Keep one.");
            }
        }
        catch (MalformedLineException cause)
        {
            throw (place with { Line = cause.LineNumber }).Error("a quotation mark is not closed.", cause);
        }
        return ids.Count > 0
            ? ids
            : throw new ArchivePlace(path).Error("no row has two columns: the source's user, and their new id.");
    }
}
