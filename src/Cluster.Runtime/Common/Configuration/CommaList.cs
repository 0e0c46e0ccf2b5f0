using System.Collections.Immutable;

namespace ActorCluster.Common;

/// <summary>Splits a setting that holds a comma-separated list.</summary>
internal static class CommaList
{
    public static ImmutableArray<string> Split(string list) =>
        [.. list.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)];
}
