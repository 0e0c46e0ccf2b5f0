using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests;

/// <summary>What tests say of frames.</summary>
internal static class Frames
{
    /// <summary>Asserts a refusal or an end: its op, its code, and words of its message.</summary>
    public static void Told(JsonObject frame, string op, string code, string says)
    {
        Assert.True(
            (string?)frame["op"] == op && (string?)frame["code"] == code,
            $"Expected {op} {code}; found {frame.ToJsonString()}"
        );
        Assert.Contains(says, (string)frame["message"]!, StringComparison.Ordinal);
    }
}
