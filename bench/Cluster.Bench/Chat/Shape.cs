namespace ActorCluster.Bench.Chat;

/// <summary>How the clients of an <see cref="Audience"/> are spread over rooms, and how much each message says.</summary>
internal sealed record Shape(int Rooms, int Members, int TextCharacters = 60)
{
    public static readonly Shape Small = new(250, 4);

    public static readonly Shape Medium = new(10, 100);

    /// <exception cref="ArgumentException">There is no such shape.</exception>
    public static Shape Named(string name) => name.Trim().ToLowerInvariant() switch
    {
        "small" => Small,
        "medium" => Medium,
        _ => throw new ArgumentException($"--shape takes small or medium, not '{name}'."),
    };
}
