namespace ActorCluster.ChatRooms;

/// <summary>
/// An event in a room. It is stored as one row of the journal, under the room's next sequence number.
/// </summary>
internal abstract record RoomEvent(string User)
{
    /// <summary>The <c>kind</c> of the event's item in the client protocol.</summary>
    public abstract string Kind { get; }

    /// <summary>
    /// The total length of the event's texts except the user's id, in UTF-16 code units. It bounds the event's size on
    /// the wire.
    /// </summary>
    public virtual int TextLength => 0;

    /// <summary>
    /// Whether the event concerns a member of a webinar's audience. Other users' subscriptions receive a <c>digest</c>
    /// item, which counts joins and leaves, instead of the individual event.
    /// </summary>
    public bool IsOfAudience { get; init; }

    /// <summary>Returns whether the event ends a user's membership.</summary>
    public virtual bool EndsMembershipOf(string user) => false;

    /// <summary>Returns whether the event is an invitation of that user.</summary>
    public virtual bool Invites(string user) => false;

    /// <summary>
    /// Returns the description that the in-process API, clients, webhooks and the user export all use.
    /// </summary>
    public abstract EventFacts Describe();
}
