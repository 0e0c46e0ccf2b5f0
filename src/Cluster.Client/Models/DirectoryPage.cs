namespace ActorCluster.Client;

/// <summary>A page of the directory of public rooms.</summary>
/// <param name="Rooms">The rooms, sorted by name.</param>
/// <param name="Behind">
/// The cursor for the next page; null if this is the last page. A short page is not necessarily the last.
/// </param>
public sealed record DirectoryPage(IReadOnlyList<ListedRoom> Rooms, string? Behind);

/// <summary>A public room in the directory.</summary>
/// <param name="Room">The room's name.</param>
/// <param name="Title">The display title; empty for none.</param>
/// <param name="Topic">The topic; empty for none.</param>
/// <param name="Members">The number of members.</param>
public sealed record ListedRoom(string Room, string Title, string Topic, int Members);
