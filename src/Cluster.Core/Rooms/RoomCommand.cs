using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>A request to change a room. Each command has a file with its event and its codec.</summary>
internal abstract record RoomCommand(string User)
{
    /// <summary>The user is an administrator of the room, and may do what an owner may.</summary>
    public bool IsAdmin { get; init; }

    /// <summary>A fingerprint that tells a retry from another command with the same id. Never 0, and the same in every release.</summary>
    public abstract uint Mark { get; }

    /// <summary>Replaces <see cref="Mark"/> where the caller sent something else, such as a text before a filter rewrote it; 0 for none.</summary>
    public uint MarkAsSent { get; init; }

    /// <summary>Its id comes from a key that the caller chose, and may choose again. A connection numbers its commands instead.</summary>
    public bool HasKey { get; init; }

    /// <summary>What the room remembers it by.</summary>
    public uint Fingerprint => MarkAsSent == 0 ? Mark : MarkAsSent;

    /// <summary>What all members must announce because of the fields that it uses; null for nothing.</summary>
    public virtual string? Capability => null;

    /// <summary>The length of all its texts but the user's name, which bounds its size on the wire.</summary>
    public virtual int TextLength => 0;

    /// <summary>What the application's policy is asked about in any state of the room. A new command is not exempt by default.</summary>
    public virtual RoomEffects Effects => RoomEffects.Moderate;

    /// <summary>What is wrong with it in any room of this kind, whatever the room's state; null for nothing.</summary>
    public virtual Rejection? Validate(RoomKind kind) => null;

    private protected static uint MarkOf(string kind, string text = "", string whom = "", long number = 0)
    {
        var mark = 2166136261; // FNV-1a.
        foreach (var part in (ReadOnlySpan<string>)[kind, text, whom])
        {
            foreach (var character in part)
                mark = (mark ^ character) * 16777619;
            mark = (mark ^ uint.MaxValue) * 16777619;
        }
        return ((mark ^ (uint)number) * 16777619) | 1;
    }
}
