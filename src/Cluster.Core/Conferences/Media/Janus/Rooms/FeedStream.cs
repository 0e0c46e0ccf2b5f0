namespace ActorCluster.Media.Janus;

/// <summary>Identifies a stream in Janus: the sender's connection (its feed), and the media section in it.</summary>
internal readonly record struct FeedStream(string Feed, string Mid);
