using ActorCluster.History;

namespace ActorCluster.Cli.History;

/// <summary>Which columns of a mapping have a source's user, their new id, and their display name. Pure.</summary>
/// <param name="Source">The column of the source's user.</param>
/// <param name="Id">The column of the new id.</param>
/// <param name="Name">The column of the display name; -1 for none.</param>
internal sealed record MappingColumns(int Source, int Id, int Name)
{
    // Headings in lower case, without their spaces and signs. The most telling one comes first.
    private static readonly string[] s_ids = ["newid", "newuserid", "idhere", "targetid", "id", "userid"];
    private static readonly string[] s_sources =
    [
        "slackid",
        "oldid",
        "sourceid",
        "rawid",
        "userid",
        "slack",
        "email",
        "emailaddress",
    ];

    /// <summary>Returns whether a row has a heading that names one of the first two columns.</summary>
    public static bool IsHeading(string[] row) =>
        row.Count(cell => cell.Length > 0) > 1 && row.Select(KeyOf).Intersect([.. s_ids, .. s_sources]).Any();

    /// <summary>Finds the columns by their headings. Without a heading for the id, the order must be clear.</summary>
    /// <exception cref="HistoryException">The row leaves open which column has the new id.</exception>
    public static MappingColumns Of(string[] first, ArchivePlace place)
    {
        var keys = first.Select(KeyOf).ToList();
        var id = IndexOf(s_ids, except: -1);
        var source = IndexOf(s_sources, except: id);
        var width = Array.FindLastIndex(first, cell => cell.Length > 0) + 1;

        // A plain "Id" may be the source's own, if it comes first or if the file is Slack's list of members.
        var isDoubtful = id >= 0 && keys[id] is "id" or "userid" && (id == 0 || (keys[id] == "userid" && id > 1));
        if (id >= 0 && !isDoubtful)
            return new(
                source >= 0 ? source
                    : id == 0 ? 1
                    : 0,
                id,
                keys.FindIndex(id + 1, IsName)
            );
        var isInOrder = source <= 0 && !IsName(keys[1]) && (width == 2 || (width == 3 && IsName(keys[2])));
        return isInOrder || (width == 2 && !IsHeading(first))
            ? new(0, 1, width == 3 ? 2 : -1)
            : throw place.Error(
                "it is not clear which column has the users' new ids. Give it the heading 'New id', and the column "
                    + "with the source's users the heading 'Old id' or 'Email'."
            );

        int IndexOf(string[] headings, int except) =>
            headings.Select(heading => keys.IndexOf(heading)).FirstOrDefault(at => at >= 0 && at != except, -1);
    }

    private static bool IsName(string key) => key.EndsWith("name", StringComparison.Ordinal);

    private static string KeyOf(string heading) =>
        string.Concat(heading.Where(char.IsLetterOrDigit)).ToLowerInvariant();
}
