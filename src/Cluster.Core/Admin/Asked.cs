using System.Globalization;
using ActorCluster.Common;

namespace ActorCluster.Admin;

/// <summary>The arguments of a view or an action, as people typed them. Whatever cannot be read throws an <see cref="ArgumentException"/> that says why.</summary>
internal sealed record Asked(IReadOnlyDictionary<string, string?> Values)
{
    public static readonly Asked Nothing = new(new Dictionary<string, string?>());

    /// <summary>Empty where it is not given.</summary>
    public string this[string name] =>
        (Values.GetValueOrDefault(name)?.Trim() ?? "") is var text && !text.Contains('\0', StringComparison.Ordinal)
            ? text
            : throw new ArgumentException($"{name} is no text.");

    public string Needed(string name) =>
        this[name] is { Length: > 0 } text ? text : throw new ArgumentException($"{name} is missing.");

    public long? Number(string name, long most) =>
        this[name].Length == 0 ? null
        : long.TryParse(
            TypedValues.Ungrouped(this[name]),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var number
        )
        && number <= most
            ? number
        : throw new ArgumentException($"{name} is '{this[name]}'; give 0 to {most}.");

    /// <summary>A number of seconds, or a time with a unit.</summary>
    public TimeSpan? Time(string name, TimeSpan most) =>
        TypedValues.Duration(this[name]) is not { } time
            ? Number(name, (long)most.TotalSeconds) is { } seconds
                ? TimeSpan.FromSeconds(seconds)
                : null
            : time <= most
                ? time
                : throw new ArgumentException($"{name} is '{this[name]}'; give up to {most.TotalDays} days.");

    public Guid Id(string name) =>
        Guid.TryParse(Needed(name), out var id)
            ? id
            : throw new ArgumentException($"{name} is '{this[name]}'; give a job's whole id.");

    public T Choice<T>(string name)
        where T : struct, Enum =>
        Enum.TryParse<T>(string.Concat(Needed(name).Where(char.IsLetter)), ignoreCase: true, out var choice)
            ? choice
            : throw new ArgumentException($"{name} is '{this[name]}'; give {string.Join(" or ", Enum.GetNames<T>())}.");
}
