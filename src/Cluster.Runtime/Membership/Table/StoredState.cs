namespace ActorCluster.Membership;

/// <summary>The values of the column <c>ac_life.state</c>. They are a stored format, and never change.</summary>
internal static class StoredState
{
    public const string Starting = "Starting";
    public const string Bootstrapping = "Founding";
    public const string Up = "In";
    public const string Down = "Out";

    public static string Format(IncarnationState state) =>
        state switch
        {
            IncarnationState.Starting => Starting,
            IncarnationState.Bootstrapping => Bootstrapping,
            IncarnationState.Up => Up,
            IncarnationState.Down => Down,
            _ => throw new ArgumentOutOfRangeException(nameof(state), state, null),
        };

    public static IncarnationState Parse(string stored) =>
        stored switch
        {
            Starting => IncarnationState.Starting,
            Bootstrapping => IncarnationState.Bootstrapping,
            Up => IncarnationState.Up,
            Down => IncarnationState.Down,
            _ => throw new ArgumentException($"The membership table has the unknown state '{stored}'.", nameof(stored)),
        };
}
