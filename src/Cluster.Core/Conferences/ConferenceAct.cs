namespace ActorCluster.Conferences;

/// <summary>The actions in a conference other than joining, leaving and chatting.</summary>
public enum ConferenceAct
{
    /// <summary>A host opens the conference early.</summary>
    Start,

    /// <summary>A host ends the meeting for everyone. Scheduling the conference again begins a new one.</summary>
    End,

    /// <summary>A host keeps new users out; earlier participants may return.</summary>
    Lock,

    /// <summary>A host lets new users join again.</summary>
    Unlock,

    /// <summary>A host admits a user who is waiting or was removed.</summary>
    Admit,

    /// <summary>A host removes a participant, who cannot rejoin on their own.</summary>
    Remove,

    /// <summary>A host makes another user a host too.</summary>
    Host,

    /// <summary>A host makes a host a guest; one host stays.</summary>
    Unhost,

    /// <summary>A host mutes a participant, or a participant mutes themselves.</summary>
    Mute,

    /// <summary>A participant unmutes themselves; nobody else can do it for them.</summary>
    Unmute,

    /// <summary>A participant raises their hand.</summary>
    Hand,

    /// <summary>A participant, or a host on their behalf, lowers their hand.</summary>
    Unhand,

    /// <summary>A participant reports which media they send from now on.</summary>
    Send,

    /// <summary>A host wants audio and video to stay on the node where they are, as long as that has time.</summary>
    Pin,

    /// <summary>A host allows audio and video to move to another node again.</summary>
    Unpin,

    /// <summary>A host invites a user, who finds it among their rooms and need not wait in the lobby or for the start.</summary>
    Invite,

    /// <summary>A host makes all guest links that exist invalid. Guests who are in the conference stay.</summary>
    RevokeLinks,

    /// <summary>In a webinar, a host brings a participant with a raised hand on stage, where they can send.</summary>
    Stage,

    /// <summary>In a webinar, a participant returns to the audience, or a host sends them back. Their media stop.</summary>
    Unstage,
}
