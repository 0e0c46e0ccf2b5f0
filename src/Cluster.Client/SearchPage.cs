namespace ActorCluster.Client;

/// <summary>A page of search results.</summary>
/// <param name="Found">The newest first.</param>
/// <param name="Before">Where to go on in the room that was searched; 0: that was all.</param>
public sealed record SearchPage(IReadOnlyList<FoundMessage> Found, long Before);
