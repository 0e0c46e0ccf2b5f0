using TimeZoneConverter;

namespace ActorCluster.Jobs;

/// <summary>Finds a time zone by its IANA or Windows name on any system.</summary>
/// <remarks>.NET converts between the two only with ICU, which a program with <c>InvariantGlobalization</c> does not load.</remarks>
internal static class ZoneNames
{
    /// <summary>Null if this machine has no such zone.</summary>
    public static TimeZoneInfo? Find(string name) =>
        Find(name, id => TimeZoneInfo.TryFindSystemTimeZoneById(id, out var zone) ? zone : null);

    /// <param name="name">In any case, with or without spaces around it.</param>
    /// <param name="system">Looks up exactly one id in the operating system.</param>
    public static TimeZoneInfo? Find(string name, Func<string, TimeZoneInfo?> system) =>
        Spellings(name.Trim()).Select(system).FirstOrDefault(zone => zone is not null);

    /// <summary>The value and its fix, for a name that was not found.</summary>
    public static string Fault(string name) =>
        Spellings(name.Trim()).Skip(1).Any()
            ? $"'{name}', which is missing from this machine's time zone data; install or update that (on Linux, tzdata), or give UTC."
            : $"'{name}', which this machine does not know; give one like Asia/Tokyo, or UTC.";

    private static IEnumerable<string> Spellings(string name)
    {
        yield return name;
        if (
            TZConvert.KnownIanaTimeZoneNames.FirstOrDefault(known =>
                known.Equals(name, StringComparison.OrdinalIgnoreCase)
            ) is
            { } cased
        )
        {
            yield return cased;
            if (TZConvert.TryIanaToWindows(cased, out var windows))
                yield return windows;
        }
        if (TZConvert.TryWindowsToIana(name, out var iana))
            yield return iana;
    }
}
