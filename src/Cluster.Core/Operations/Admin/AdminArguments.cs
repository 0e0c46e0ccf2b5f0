using System.Globalization;
using ActorCluster.Common;

namespace ActorCluster.Admin;

/// <summary>
/// The arguments of an operator's view or action, as the operator typed them. Each method that reads one throws an
/// <see cref="ArgumentException"/> that explains an invalid value.
/// </summary>
internal sealed record AdminArguments(IReadOnlyDictionary<string, string?> Values)
{
    public static readonly AdminArguments Empty = new(new Dictionary<string, string?>());

    /// <summary>Returns an argument without surrounding white space; empty if it is absent.</summary>
    public string this[string name] => Exact(name).Trim();

    /// <summary>
    /// Returns an argument as it was given, for a user's id: with other spaces, it is another user's.
    /// </summary>
    public string Exact(string name)
    {
        var text = Values.GetValueOrDefault(name) ?? "";
        if (text.Contains('\0', StringComparison.Ordinal))
            throw new ArgumentException($"{name} contains a NUL character.");
        return text;
    }

    public string Required(string name) =>
        this[name] is { Length: > 0 } text ? text : throw new ArgumentException($"{name} is missing.");

    /// <summary>Reads an integer from 0 to <paramref name="max"/>; null if the argument is absent.</summary>
    public long? Number(string name, long max)
    {
        if (this[name].Length == 0)
            return null;
        var digits = TypedValues.RemoveDigitGrouping(this[name]);
        if (long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= max)
            return number;
        throw new ArgumentException($"{name} is '{this[name]}'; give 0 to {max}.");
    }

    /// <summary>
    /// Reads a duration, given with a unit or as a number of seconds; null if the argument is absent.
    /// </summary>
    public TimeSpan? Time(string name, TimeSpan max)
    {
        if (TypedValues.ParseDuration(this[name]) is not { } time)
            return Number(name, (long)max.TotalSeconds) is { } seconds ? TimeSpan.FromSeconds(seconds) : null;
        if (time > max)
            throw new ArgumentException($"{name} is '{this[name]}'; give up to {max.TotalDays} days.");
        return time;
    }

    public Guid Id(string name) =>
        Guid.TryParse(Required(name), out var id)
            ? id
            : throw new ArgumentException($"{name} is '{this[name]}'; give a job's whole id.");

    public T Choice<T>(string name)
        where T : struct, Enum =>
        Enum.TryParse<T>(string.Concat(Required(name).Where(char.IsLetter)), ignoreCase: true, out var choice)
            ? choice
            : throw new ArgumentException($"{name} is '{this[name]}'; give {string.Join(" or ", Enum.GetNames<T>())}.");
}
