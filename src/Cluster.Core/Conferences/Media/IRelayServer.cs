namespace ActorCluster.Media;

/// <summary>
/// A media server that exchanges streams with others. A <i>media relay</i> is one stream on its way from one server,
/// its origin, to another. Servers are identified by their node incarnations.
/// </summary>
/// <remarks>
/// Each call states the complete list of wanted streams for one other server, so a retry is safe and repairs what an
/// earlier call left undone. <see cref="MediaFailure.Refused"/> and <see cref="MediaFailure.Full"/> mean that relays
/// between these two servers do not work.
/// </remarks>
internal interface IRelayServer
{
    /// <summary>Whether the operator has enabled media relays and they can be used. Reading it never blocks.</summary>
    bool HasRelays { get; }

    /// <summary>Returns the streams that the participants on this server send in a room.</summary>
    /// <exception cref="MediaException">There is no such room.</exception>
    IReadOnlyList<RelaySource> SourcesIn(string room);

    /// <summary>Sends exactly these streams to another server. Sources that have ended are skipped.</summary>
    /// <exception cref="MediaException">Some relays may be missing or left over.</exception>
    Task ForwardAsync(string room, long receiver, IReadOnlyList<RelayTarget> targets);

    /// <summary>Asks the senders of these sources for a key frame.</summary>
    /// <exception cref="MediaException">Some senders were not asked.</exception>
    Task RequestKeyFramesAsync(string room, IReadOnlyCollection<string> sources);

    /// <summary>Prepares to receive exactly these streams from another server.</summary>
    /// <returns>The address to which the other server must send each stream.</returns>
    /// <exception cref="MediaException">The newly added streams cannot be received.</exception>
    Task<IReadOnlyList<RelayTarget>> ReceiveAsync(string room, long origin, IReadOnlyList<RelaySource> sources);

    /// <summary>
    /// Works as <see cref="IMediaServer.SubscribeAsync"/>, with the origin of each stream; 0 for this server.
    /// </summary>
    Task<MediaOffer> SubscribeAsync(string room, string person, IReadOnlyDictionary<MediaStream, long> origins);
}

/// <summary>A stream that a server can relay.</summary>
/// <param name="Stream">The stream's sender and kind.</param>
/// <param name="Id">An id that differs for each connection over which the participant has sent the stream.</param>
/// <param name="Format">The format that the receiving server needs to read the packets.</param>
internal sealed record RelaySource(MediaStream Stream, string Id, RtpFormat Format);

/// <summary>The RTP parameters that a sender has negotiated.</summary>
/// <param name="IsSimulcast">Whether the stream is sent in several resolutions.</param>
/// <param name="AudioLevelId">The id of the RTP header extension for the audio level; 0 for none.</param>
/// <param name="OrientationId">
/// The id of the RTP header extension for the rotation of a phone's camera; 0 for none.
/// </param>
internal readonly record struct RtpFormat(bool IsSimulcast, int AudioLevelId, int OrientationId);

/// <summary>The destination of a media relay.</summary>
/// <param name="Source">The <see cref="RelaySource.Id"/>.</param>
/// <param name="Address">The receiving server's IP address.</param>
/// <param name="Port">The receiving server's UDP port for the packets.</param>
/// <param name="ProbePort">The receiving node's UDP port that answers probes.</param>
/// <param name="Ssrc">
/// The stream's RTP synchronization source. With simulcast, this is the lowest layer's, and the higher layers use the
/// next two numbers.
/// </param>
internal sealed record RelayTarget(string Source, string Address, int Port, int ProbePort, uint Ssrc)
{
    /// <summary>Whether only the lowest simulcast layer is needed.</summary>
    public bool IsSmall { get; init; }
}

/// <summary>
/// A receiver of a relayed stream needs a key frame. Pass it to <see cref="IRelayServer.RequestKeyFramesAsync"/> of the
/// origin.
/// </summary>
internal sealed record MediaKeyFrameWanted(string Room, long Origin, string Source) : MediaEvent(Room);
