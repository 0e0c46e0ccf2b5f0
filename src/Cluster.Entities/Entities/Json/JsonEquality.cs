using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorCluster.Entities;

/// <summary>Like <see cref="JsonElement.DeepEquals"/>, which throws for a number with a huge exponent.</summary>
internal static class JsonEquality
{
    public static bool AreEqual(JsonNode one, JsonNode? other)
    {
        try
        {
            return JsonNode.DeepEquals(one, other);
        }
        catch (ArgumentOutOfRangeException)
        {
            return one.ToJsonString() == other?.ToJsonString();
        }
    }

    public static bool AreEqual(JsonElement one, JsonElement other)
    {
        try
        {
            return JsonElement.DeepEquals(one, other);
        }
        catch (ArgumentOutOfRangeException)
        {
            return one.GetRawText() == other.GetRawText();
        }
    }
}
