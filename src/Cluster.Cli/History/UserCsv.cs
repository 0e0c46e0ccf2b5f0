using System.Text.RegularExpressions;
using ActorCluster.Common;
using ActorCluster.History;
using Microsoft.VisualBasic.FileIO;

namespace ActorCluster.Cli.History;

/// <summary>Reads a mapping of users, as a spreadsheet saves it: the source's user, and then their new id.</summary>
/// <param name="Ids">The new id of each of the source's users. An unknown heading counts as a user.</param>
/// <param name="Names">The display name of each new id, from a later column whose heading ends with "name".</param>
internal sealed partial record UserCsv(Dictionary<string, string> Ids, Dictionary<string, string> Names)
{
    public const string EncodingFlag = "--encoding";

    private const int BytesMax = 64 << 20;
    private const int TitlesMax = 10;

    private static readonly char[] s_separators = ['\t', ';', ',', '|'];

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
        var rows = RowsOf(text, place);

        // A title may stand above the headings.
        var start = Math.Max(
            0,
            rows.FindIndex(0, Math.Min(TitlesMax, rows.Count), row => MappingColumns.IsHeading(row.Cells))
        );
        rows =
        [
            .. rows.Skip(start)
                .SkipWhile(row => row.Cells.Count(cell => cell.Length > 0) < 2 && !HasOtherSeparator(row.Cells)),
        ];
        if (rows is not [var first, ..])
            throw place.Error("no row has two columns: the source's user, and their new id.");
        if (rows.Find(row => HasOtherSeparator(row.Cells)) is { Cells: not null } mixed)
            throw mixed.Place.Error("the columns are not separated as those of the other rows are.");
        var columns = MappingColumns.Of(first.Cells, first.Place);
        var mapping = new UserCsv(new(StringComparer.Ordinal), new(StringComparer.Ordinal));
        foreach (var (index, (cells, at)) in rows.Index())
        {
            if (index > 0 || !MappingColumns.IsHeading(cells))
                mapping.Add(cells, index > 0 ? columns : columns with { Name = -1 }, at);
        }
        return mapping.Ids.Count > 0 ? mapping : throw place.Error("no row has both a user and their new id.");
    }

    private static bool HasOtherSeparator(string[] cells) =>
        cells is [var whole] && whole.AsSpan().ContainsAny(s_separators);

    /// <summary>The separator is the one that most lines have, since a title may have another.</summary>
    private static List<(string[] Cells, ArchivePlace Place)> RowsOf(string text, ArchivePlace place)
    {
        var lines = text.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
        var separator = lines is [['s', 'e', 'p', '=', var declared], ..]
            ? declared
            : s_separators.MaxBy(one =>
                (lines.Count(line => line is not ['#', ..] && line.Contains(one)), lines.LastOrDefault("").Count(one))
            );
        using var parser = new TextFieldParser(new StringReader(text))
        {
            Delimiters = [$"{separator}"],
            CommentTokens = ["#", "sep="],
        };
        List<(string[], ArchivePlace)> rows = [];
        try
        {
            while (!parser.EndOfData)
            {
                var line = parser.LineNumber;
                rows.Add((parser.ReadFields() ?? [], place with { Line = line }));
            }
        }
        catch (MalformedLineException cause)
        {
            throw (place with { Line = cause.LineNumber }).Error("a quotation mark is not closed.", cause);
        }
        return rows;
    }

    [GeneratedRegex(@"^\d[.,]\d+E\+\d+$")]
    private static partial Regex RoundedNumber();

    private void Add(string[] cells, MappingColumns columns, ArchivePlace place)
    {
        if (
            cells.ElementAtOrDefault(columns.Source) is not { Length: > 0 } user
            || cells.ElementAtOrDefault(columns.Id) is not { Length: > 0 } id
        )
            return;
        if (RoundedNumber().IsMatch(id))
            throw place.Error($"a spreadsheet has rounded the id {id}. Format that column as text, and fill it again.");
        if (cells.ElementAtOrDefault(columns.Name) is { Length: > 0 } name)
            Names[id] = name;
        if (!Ids.TryAdd(user, UserMapping.Validate(id, place)) && Ids[user] != id)
            throw place.Error($"{user} is mapped to both {Ids[user]} and {id}. Keep one.");
    }
}
