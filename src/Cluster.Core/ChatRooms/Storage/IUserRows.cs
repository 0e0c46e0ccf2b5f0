using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>A feature whose tables have data of users. Each erasure covers them, even while the feature is off.</summary>
internal interface IUserRows
{
    /// <summary>Returns the statements that remove a user's data. They may run more than once.</summary>
    IEnumerable<StoreStatement> Forget(string user);

    /// <summary>Returns the statement that deletes a user's rows from a table with the column <c>user_name</c>.</summary>
    static StoreStatement Delete(StoreAddress store, string table, string user) =>
        new($"DELETE FROM {store.Table(table)} WHERE user_name = @user", ("user", user));
}
