namespace ActorCluster.Media;

/// <summary>A media server that exchanges streams with others. A <i>relay</i> is one stream on its way from one server to another.</summary>
/// <remarks>
/// Each call states the complete wanted list for one other server, so a retry is harmless and repairs what an earlier call left.
/// <see cref="MediaFailure.Refused"/> and <see cref="MediaFailure.Full"/> mean that relays between these two servers do not work.
/// </remarks>
internal interface IRelayServer
{
    /// <summary>The operator has turned relays on, and they can be used. Never waits.</summary>
    bool HasRelays { get; }

    /// <summary>What the participants of this server send in a room.</summary>
    /// <exception cref="MediaException">There is no such room.</exception>
    IReadOnlyList<RelaySource> SourcesIn(string room);

    /// <summary>Sends these streams to another server, and no others. Sources that have ended are skipped.</summary>
    /// <exception cref="MediaException">Some may be missing or left over.</exception>
    Task ForwardAsync(string room, long receiver, IReadOnlyList<RelayTarget> targets);

    /// <summary>Asks the senders of these sources for a key frame.</summary>
    /// <exception cref="MediaException">Some were not asked.</exception>
    Task RefreshAsync(string room, IReadOnlyCollection<string> sources);

    /// <summary>Prepares to receive these streams from another server, and no others.</summary>
    /// <returns>Where the other server is to send each.</returns>
    /// <exception cref="MediaException">Those that are new cannot be received.</exception>
    Task<IReadOnlyList<RelayTarget>> ReceiveAsync(string room, long origin, IReadOnlyList<RelaySource> sources);

    /// <summary>As <see cref="IMediaServer.SubscribeAsync"/>, with the server from which each stream comes; 0 for this one.</summary>
    Task<MediaOffer> SubscribeAsync(string room, string person, IReadOnlyDictionary<MediaStream, long> origins);
}

/// <summary>A stream that a server can relay.</summary>
/// <param name="Stream">Whose it is, and its kind.</param>
/// <param name="Id">Differs for each connection by which the participant has sent it.</param>
/// <param name="Format">What the receiving server must know to read its packets.</param>
internal sealed record RelaySource(MediaStream Stream, string Id, RtpFormat Format);

/// <summary>What a sender has negotiated.</summary>
/// <param name="IsSimulcast">The stream has several sizes.</param>
/// <param name="AudioLevelId">The number of that RTP header extension; 0 for none.</param>
/// <param name="OrientationId">The same for the rotation of a phone's camera.</param>
internal readonly record struct RtpFormat(bool IsSimulcast, int AudioLevelId, int OrientationId);

/// <summary>Where a relay goes.</summary>
/// <param name="Source">The <see cref="RelaySource.Id"/>.</param>
/// <param name="Address">The receiving server's IP address.</param>
/// <param name="Port">Its UDP port for the packets.</param>
/// <param name="ProbePort">Its UDP port that answers probes.</param>
/// <param name="Ssrc">Names the stream in its packets. The larger sizes of simulcast have the next two numbers.</param>
internal sealed record RelayTarget(string Source, string Address, int Port, int ProbePort, uint Ssrc)
{
    /// <summary>Only the small picture is needed.</summary>
    public bool IsSmall { get; init; }
}

/// <summary>A receiver of a relayed stream needs a key frame. Pass it to <see cref="IRelayServer.RefreshAsync"/> of the origin.</summary>
internal sealed record MediaKeyFrameWanted(string Room, long Origin, string Source) : MediaEvent(Room);
