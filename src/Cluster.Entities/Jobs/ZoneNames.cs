using TimeZoneConverter;

namespace ActorCluster.Jobs;

/// <summary>Finds a time zone by its IANA or Windows name on any system.</summary>
/// <remarks>
/// .NET converts between the two kinds of name only with ICU, which an application with <c>InvariantGlobalization</c>
/// does not load.
/// </remarks>
internal static class ZoneNames
{
    /// <summary>Returns the time zone, or null if this machine has no such zone.</summary>
    public static TimeZoneInfo? Find(string name) =>
        Find(name, id => TimeZoneInfo.TryFindSystemTimeZoneById(id, out var zone) ? zone : null);

    /// <param name="name">The zone's name, in any letter case. Surrounding spaces are ignored.</param>
    /// <param name="findInSystem">Looks up exactly one id in the operating system.</param>
    public static TimeZoneInfo? Find(string name, Func<string, TimeZoneInfo?> findInSystem) =>
        Spellings(name.Trim()).Select(findInSystem).FirstOrDefault(zone => zone is not null);

    /// <summary>
    /// Returns the end of an error message, with the name and how to fix it, for a zone that was not found.
    /// </summary>
    public static string DescribeNotFound(string name) =>
        Spellings(name.Trim()).Skip(1).Any()
            ? $"'{name}', which is missing from this machine's time zone data; "
                + "install or update that (on Linux, tzdata), or give UTC."
            : $"'{name}', which this machine does not know; give one like Asia/Tokyo, or UTC.";

    private static IEnumerable<string> Spellings(string name)
    {
        yield return name;
        var canonical = TZConvert.KnownIanaTimeZoneNames.FirstOrDefault(known =>
            known.Equals(name, StringComparison.OrdinalIgnoreCase)
        );
        if (canonical is not null)
        {
            yield return canonical;
            if (TZConvert.TryIanaToWindows(canonical, out var windows))
                yield return windows;
        }
        if (TZConvert.TryWindowsToIana(name, out var iana))
            yield return iana;
    }
}
