namespace ActorCluster.Conferences;

/// <summary>The actions in a conference other than joining, leaving and chatting.</summary>
public enum ConferenceAct
{
    /// <summary>A host opens the conference early.</summary>
    Start,

    /// <summary>A host ends the meeting for everyone. Scheduling the conference again begins a new one.</summary>
    End,

    /// <summary>
    /// A host keeps new users out. Users who were admitted or invited before may still join, except for guests who have
    /// left.
    /// </summary>
    Lock,

    /// <summary>A host lets new users join again.</summary>
    Unlock,

    /// <summary>A host admits a user who is waiting or was removed.</summary>
    Admit,

    /// <summary>A host removes a participant, who cannot rejoin on their own.</summary>
    Remove,

    /// <summary>A host makes another user a host too.</summary>
    Host,

    /// <summary>A host takes the host role away from a user. The last host cannot lose it.</summary>
    Unhost,

    /// <summary>A host mutes a participant, or a participant mutes themselves.</summary>
    Mute,

    /// <summary>A participant unmutes themselves; no other user can do it for them.</summary>
    Unmute,

    /// <summary>A participant raises their hand.</summary>
    Hand,

    /// <summary>A participant, or a host on their behalf, lowers their hand.</summary>
    Unhand,

    /// <summary>A participant reports which media they send from now on.</summary>
    Send,

    /// <summary>
    /// A host keeps the conference's audio and video on their current node. They still move if that node stops or
    /// fails, or if the deadline for draining it passes.
    /// </summary>
    Pin,

    /// <summary>A host allows audio and video to move to another node again.</summary>
    Unpin,

    /// <summary>
    /// A host invites a user, who then sees the conference in their room list, and need not wait in the lobby or for
    /// the start.
    /// </summary>
    Invite,

    /// <summary>A host invalidates all existing guest links. Guests who are in the conference stay.</summary>
    RevokeLinks,

    /// <summary>In a webinar, a host brings a participant with a raised hand on stage, where they can send.</summary>
    Stage,

    /// <summary>
    /// In a webinar, a participant returns to the audience, or a host sends them back. Their media stop.
    /// </summary>
    Unstage,
}
