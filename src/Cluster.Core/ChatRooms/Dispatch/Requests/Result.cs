using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>The outcome of a request: a value, or a rejection.</summary>
internal readonly record struct Result<T>(T Value, Rejection? Rejection = null)
{
    public static implicit operator Result<T>(Rejection rejection) => new(default!, rejection);
}

/// <summary>Creates successful results.</summary>
internal static class Result
{
    public static Result<T> Of<T>(T value) => new(value);
}

/// <summary>The result of a request that returns nothing.</summary>
internal readonly record struct Nothing;
