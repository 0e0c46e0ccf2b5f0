namespace ActorCluster.ChatRooms;

/// <summary>A request to change a room. Each command has a file with its event and its codec.</summary>
internal abstract record RoomCommand(string User)
{
    private const uint FnvOffsetBasis = 2166136261;
    private const uint FnvPrime = 16777619;

    /// <summary>Whether the user is an administrator of the room, and may do everything that an owner may.</summary>
    public bool IsAdmin { get; init; }

    /// <summary>
    /// A hash of the command's content, which distinguishes a retry from another command with the same id. It is never
    /// 0, and the same in every release.
    /// </summary>
    public abstract uint ContentFingerprint { get; }

    /// <summary>
    /// Replaces <see cref="ContentFingerprint"/> if the caller sent different content, such as a text that a filter has
    /// rewritten since; 0 for none.
    /// </summary>
    public uint FingerprintAsSent { get; init; }

    /// <summary>
    /// Whether the command's id comes from an idempotency key that the caller chose, and may reuse. A connection
    /// numbers its commands instead.
    /// </summary>
    public bool HasIdempotencyKey { get; init; }

    /// <summary>An event of the room for which the command is meant; 0 for any room of this name.</summary>
    public long Seen { get; init; }

    /// <summary>
    /// A time at which that room existed; 0 for any. A restore leaves no tombstone, so only this shows a lost room.
    /// </summary>
    public long SeenAt { get; init; }

    /// <summary>Like <see cref="ContentFingerprint"/>, for an id that does not belong to one user.</summary>
    public uint FingerprintWithUser => ComputeFingerprint("user", User, number: ContentFingerprint);

    /// <summary>The fingerprint that the room stores for the command.</summary>
    public uint Fingerprint => FingerprintAsSent == 0 ? ContentFingerprint : FingerprintAsSent;

    /// <summary>
    /// The total length of the command's texts except the user's id, in UTF-16 code units. It bounds the command's size
    /// on the wire.
    /// </summary>
    public virtual int TextLength => 0;

    /// <summary>
    /// The effects that the application's policy must allow, in any state of the room. The default is
    /// <see cref="RoomEffects.Moderate"/>, so that a new command which does not override this property is still checked
    /// by the policy.
    /// </summary>
    public virtual RoomEffects Effects => RoomEffects.Moderate;

    /// <summary>
    /// Checks what can be checked without the room's state. Returns null if the command is valid for this kind of room.
    /// </summary>
    public virtual Rejection? Validate(RoomKind kind) => null;

    /// <summary>
    /// Computes an FNV-1a hash of the parts. The result is stored, so the calculation must not change.
    /// </summary>
    private protected static uint ComputeFingerprint(
        string kind,
        string text = "",
        string secondText = "",
        long number = 0
    )
    {
        var hash = FnvOffsetBasis;
        foreach (var part in (ReadOnlySpan<string>)[kind, text, secondText])
        {
            foreach (var character in part)
                hash = (hash ^ character) * FnvPrime;
            hash = (hash ^ uint.MaxValue) * FnvPrime; // Separates the parts.
        }
        return ((hash ^ (uint)number) * FnvPrime) | 1;
    }
}
