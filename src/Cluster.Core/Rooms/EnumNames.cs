using System.Text.Json;

namespace ActorCluster.Rooms;

/// <summary>The names of enumeration values in JSON, such as <c>doNotDisturb</c>.</summary>
internal static class EnumNames
{
    public static string Of(Enum value) => JsonNamingPolicy.CamelCase.ConvertName(value.ToString());
}
