namespace ActorCluster.Rooms;

/// <summary>What happened in a room: one row of its journal, whose position there is its sequence number.</summary>
internal abstract record RoomEvent(string User)
{
    /// <summary>The <c>kind</c> of its item in the client protocol.</summary>
    public abstract string Kind { get; }

    /// <summary>The length of all its texts but the user's name, which bounds its size on the wire.</summary>
    public virtual int TextLength => 0;

    /// <summary>It concerns a member of a webinar's audience. Streams of other users show a digest in its place.</summary>
    public bool IsOfAudience { get; init; }

    /// <summary>Whether a user is no member any more after it.</summary>
    public virtual bool EndsMembershipOf(string user) => false;

    /// <summary>Whether it is an invitation of that user.</summary>
    public virtual bool Invites(string user) => false;

    /// <summary>Its one description, for programs, clients, webhooks and the user export.</summary>
    public abstract EventFacts Describe();
}
