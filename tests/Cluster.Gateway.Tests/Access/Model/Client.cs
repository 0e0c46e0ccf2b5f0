namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>A user, and the connections that they have open.</summary>
internal sealed class Client(string name)
{
    public string Name => name;

    public List<SocketTransport> Sockets { get; } = [];

    public HubTransport? Hub { get; set; }

    /// <summary>
    /// The stay in a conference that the hub connection has joined, and keeps whether or not it listens.
    /// </summary>
    public Stay? HubStay { get; set; }

    /// <summary>Only makes single requests, and so misses messages.</summary>
    public bool IsOffline { get; init; }

    /// <summary>For a guest: the access token, and how often links had been revoked when it was made.</summary>
    public (string Token, int Link)? Pass { get; set; }

    public void CloseHub()
    {
        Hub = null;
        HubStay = null;
    }
}
