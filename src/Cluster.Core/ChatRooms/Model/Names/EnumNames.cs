using System.Text.Json;

namespace ActorCluster.ChatRooms;

/// <summary>The names of enumeration values in JSON, such as <c>doNotDisturb</c>.</summary>
internal static class EnumNames
{
    public static string Of(Enum value) => JsonNamingPolicy.CamelCase.ConvertName(value.ToString());

    /// <summary>Returns the names of all values, separated by commas.</summary>
    public static string All<T>()
        where T : struct, Enum => string.Join(", ", Enum.GetValues<T>().Select(value => Of(value)));

    /// <summary>
    /// Returns the value with that name, ignoring case; null for none. <c>Enum.TryParse</c> alone would also accept
    /// numbers and lists.
    /// </summary>
    public static T? Find<T>(string name)
        where T : struct, Enum =>
        name.Length > 0
        && name.Trim().All(char.IsAsciiLetter)
        && Enum.TryParse<T>(name, ignoreCase: true, out var value)
            ? value
            : null;
}
