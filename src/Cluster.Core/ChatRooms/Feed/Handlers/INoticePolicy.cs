namespace ActorCluster.Feed;

/// <summary>Asks the application's policy before a room's content is handed out for a user who is absent.</summary>
internal interface INoticePolicy
{
    /// <summary>Returns whether the user may read the room.</summary>
    /// <exception cref="Entities.CallFailedException">The policy or the database has failed.</exception>
    Task<bool> MayReadAsync(string user, string room);
}
