namespace ActorCluster.Conferences;

/// <summary>The kinds of media that a participant sends, or that a conference allows.</summary>
[Flags]
public enum MediaKinds
{
    /// <summary>No media.</summary>
    None = 0,

    /// <summary>Audio from a microphone.</summary>
    Audio = 1,

    /// <summary>Video from a camera.</summary>
    Camera = 2,

    /// <summary>A shared screen.</summary>
    Screen = 4,

    /// <summary>Audio, camera and screen.</summary>
    All = Audio | Camera | Screen,
}
