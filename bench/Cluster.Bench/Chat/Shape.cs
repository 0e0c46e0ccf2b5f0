namespace ActorCluster.Bench.Chat;

/// <summary>
/// How the clients of an <see cref="Audience"/> are spread over rooms, and how much each message says.
/// </summary>
internal sealed record Shape(int Rooms, int Members, int TextCharacters = 60)
{
    public static readonly Shape Small = new(250, 4);

    public static readonly Shape Medium = new(10, 100);

    public static readonly Shape Large = new(1, 2_000) { SpeakersMax = 64 };

    public int SpeakersMax { get; init; } = int.MaxValue;

    /// <summary>Deliveries a second at light load: 200 messages, or fewer where each reaches many.</summary>
    public int LightLoad => Math.Min(200 * Members, 20_000);

    /// <exception cref="ArgumentException">There is no such shape.</exception>
    public static Shape Named(string name) =>
        name.Trim().ToLowerInvariant() switch
        {
            "small" => Small,
            "medium" => Medium,
            "large" => Large,
            _ => throw new ArgumentException($"--shape takes small, medium or large, not '{name}'."),
        };
}
