namespace ActorCluster.Sample;

/// <summary>The text that <c>--help</c> prints.</summary>
internal static class Usage
{
    public const string Text = """
        Runs one node of an ActorCluster: chat, presence, conferences and the control centre.

        Usage: Cluster.Sample [--urls http://localhost:8080] [--KEY VALUE]...

          --Cluster:Node:Name NAME       unique in the cluster; node1 by default
          --Cluster:Node:Link HOST:PORT  where other nodes reach this one
          --Cluster:Node:Clients URL     where browsers reach this node
          --Cluster:Data FOLDER          this node's files; data by default
          --Cluster:Store:Postgres TEXT  the database of nodes on several machines; else SQLite in the data folder
          --Cluster:SecretFile FILE      holds the secret that all nodes share
          --Metrics:SecretFile FILE      holds the bearer token of /metrics, which is off without one
          --TrustThisMachine true        accepts ?user=NAME from this machine, as in Development

        Settings also come from appsettings.json and the environment (Cluster__Node__Name).
        docs/reference/settings.md lists them all.
        """;

    public static bool IsRequested(string[] args) =>
        args is ["help" or "/?", ..] || args.Any(arg => arg is "--help" or "-h" or "-?");
}
