using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>What a command says besides its room (docs/client-protocol.md, "Commands"). Those that are null, and false ones, are no fields.</summary>
internal readonly record struct CommandFields
{
    public long? Seq { get; init; }
    public string? Text { get; init; }
    public long? Reply { get; init; }
    public bool Off { get; init; }
    public string? Title { get; init; }
    public string? Topic { get; init; }
    public string? Act { get; init; }
    public string? Show { get; init; }
    public string? Whom { get; init; }
    public IReadOnlyList<string>? Media { get; init; }
    public long? After { get; init; }
    public long? Before { get; init; }
    public string? Behind { get; init; }
    public int? Limit { get; init; }
    public int? Newest { get; init; }
    public IReadOnlyCollection<string>? Users { get; init; }
    public string? Name { get; init; }
    public long? Bytes { get; init; }
    public string? File { get; init; }
    public IReadOnlyList<string>? Files { get; init; }
    public ConferencePlan? Plan { get; init; }
    public string? Type { get; init; }
    public JsonElement? Data { get; init; }
    public string? AccessToken { get; init; }
    public string? Author { get; init; }
    public DateTimeOffset? Since { get; init; }
    public DateTimeOffset? Until { get; init; }
    public bool Invited { get; init; }
    public bool OnlyMessages { get; init; }
    public string? Kind { get; init; }
    public string? Entity { get; init; }
    public long? At { get; init; }
    public long? Stream { get; init; }
}
