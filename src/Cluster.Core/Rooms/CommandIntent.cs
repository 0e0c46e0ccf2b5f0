namespace ActorCluster.Rooms;

/// <summary>The classes of commands that an application's policy can forbid.</summary>
internal enum CommandIntent
{
    Create,
    Join,

    /// <summary>Also counts against the rate limits.</summary>
    Speak,
}
