using System.Text.Json;

namespace ActorCluster.Gateway;

/// <summary>A command of the client protocol that a client has sent to the hub.</summary>
/// <param name="Command">The command's name and fields.</param>
/// <param name="Key">The idempotency key, if any.</param>
/// <param name="Cursor">The position after which a stream continues, if any.</param>
internal sealed record HubCommand(ClientFrame.Command Command, string? Key, string? Cursor)
{
    /// <exception cref="ApiProblem">The fields cannot be read.</exception>
    public static HubCommand Parse(string name, object? argument)
    {
        try
        {
            using var document = HubValues.ParseFields(argument);
            var fields = document.RootElement;
            var parsed = ClientFrame.Parse(fields, name, ClientFrame.AddressOf(fields));
            return parsed is ClientFrame.BadCommand bad
                ? throw new ApiProblem(bad.Code, bad.Reason)
                : new((ClientFrame.Command)parsed, TextOf(fields, "key"), TextOf(fields, "cursor"));
        }
        catch (InvalidOperationException)
        {
            throw ApiProblem.Invalid("The fields have half of a surrogate pair; split text only between characters.");
        }
    }

    /// <summary>
    /// Reads a field of any JSON type as a string, so that a key or cursor that was sent as a number is not ignored.
    /// </summary>
    private static string? TextOf(JsonElement fields, string name) =>
        fields.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value.ToString() : null;
}
