using System.Collections.Immutable;

namespace ActorCluster.Common;

/// <summary>A setting that holds a list as one text.</summary>
internal static class CommaList
{
    public static ImmutableArray<string> Split(string list) =>
        [.. list.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)];
}
