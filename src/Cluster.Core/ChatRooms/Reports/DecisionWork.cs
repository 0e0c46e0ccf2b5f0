using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorCluster.Reports;

/// <summary>
/// Where a decision applies. It is fixed when the decision is made, because only a request can ask the policy.
/// </summary>
/// <param name="Rooms">The rooms in which messages are deleted.</param>
/// <param name="Bans">The rooms from which the user is banned.</param>
/// <param name="After">The journal position after which the first message to remove lies.</param>
internal sealed record DecisionWork(HashSet<string> Rooms, HashSet<string> Bans, long After)
{
    public static DecisionWork Decode(string text)
    {
        var json = JsonElement.Parse(text);
        return new(SetOf("rooms"), SetOf("bans"), json.GetProperty("after").GetInt64());

        HashSet<string> SetOf(string name) => [.. json.GetProperty(name).EnumerateArray().Select(room => $"{room}")];
    }

    /// <summary>Returns the stored format.</summary>
    public string Encode() =>
        new JsonObject
        {
            ["after"] = After,
            ["rooms"] = new JsonArray([.. Rooms.Select(room => (JsonNode)room)]),
            ["bans"] = new JsonArray([.. Bans.Select(room => (JsonNode)room)]),
        }.ToJsonString();
}
