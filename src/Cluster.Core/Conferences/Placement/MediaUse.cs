namespace ActorCluster.Placement;

/// <summary>
/// The demand of a group of participants on a media server, and the cost model that turns it into load <i>units</i>.
/// </summary>
/// <remarks>
/// Measurements with Janus show that the load grows with senders times receivers, not with the number of participants.
/// </remarks>
/// <param name="Participants">The number of participants who are present, whether they send or not.</param>
/// <param name="Audio">The number of microphones. A muted microphone keeps sending, so it counts.</param>
/// <param name="Cameras">The number of cameras that are on.</param>
/// <param name="Screens">The number of shared screens.</param>
internal readonly record struct MediaUse(int Participants, int Audio, int Cameras, int Screens)
{
    /// <summary>
    /// The maximum number of videos that a participant receives: screens first, then the cameras of the most recent
    /// speakers.
    /// </summary>
    public const int VideosMax = 9;

    /// <summary>
    /// The capacity, in units, of a node whose <c>Cluster:Node:Capacity</c> is 1: a machine with two cores.
    /// </summary>
    public const double UnitsPerCapacity = 1_650;

    private const double UnitsPerConnection = 10;

    // The bit rates of one audio stream and one video stream, in Mbit/s.
    private const double AudioMbit = 0.05;
    private const double VideoMbit = 0.8; // 640x480 at 30 frames/s.

    /// <summary>The number of a webinar's participants who are expected on stage.</summary>
    private const int ExpectedOnStage = 3;

    /// <summary>
    /// The number of cameras that are forwarded in their low simulcast resolution, counted once for each receiver.
    /// </summary>
    /// <remarks>Such a camera costs no more than a microphone, because its stream has no more packets.</remarks>
    public int SmallPictures { get; init; }

    /// <summary>The number of participants who cannot send, and so have one connection instead of two.</summary>
    public int Audience { get; init; }

    /// <summary>The load of this group as a whole conference. One unit is about 0.085 % of a core.</summary>
    public double Units => UnitsIn(this);

    /// <summary>The streams that this group sends to its server.</summary>
    public Flow Sent => new(Audio, Cameras, Screens);

    /// <summary>Returns the use to reserve for participants who have not come yet: all send audio and camera.</summary>
    public static MediaUse Expected(int participants) => new(participants, participants, participants, 0);

    public static MediaUse ExpectedInWebinar(int participants) =>
        Expected(Math.Min(participants, ExpectedOnStage)) with
        {
            Participants = participants,
            Audience = Math.Max(0, participants - ExpectedOnStage),
        };

    /// <summary>Adds another group, or subtracts it if <paramref name="sign"/> is -1.</summary>
    public MediaUse Plus(MediaUse other, int sign = 1) =>
        new(
            Participants + (sign * other.Participants),
            Audio + (sign * other.Audio),
            Cameras + (sign * other.Cameras),
            Screens + (sign * other.Screens)
        )
        {
            Audience = Audience + (sign * other.Audience),
        };

    /// <summary>Returns this group's load on its server, as a part of the conference <paramref name="all"/>.</summary>
    public double UnitsIn(MediaUse all)
    {
        // A participant has two connections, and a member of the audience one. A camera in its low resolution costs one
        // unit less than in full resolution.
        var received = ReceivedIn(all);
        return (UnitsPerConnection * ((2 * Participants) - Audience))
            + received.Units
            - Math.Min(SmallPictures, received.Cameras);
    }

    /// <summary>
    /// Returns the streams that this group receives, as a part of the conference <paramref name="all"/>. No participant
    /// receives their own streams.
    /// </summary>
    public Flow ReceivedIn(MediaUse all) =>
        new(
            Received(Audio, all.Audio, int.MaxValue),
            Received(Cameras, all.Cameras, all.CamerasShown),
            Received(Screens, all.Screens, VideosMax)
        );

    /// <summary>Returns the streams that this group's server relays to each other server of the conference.</summary>
    /// <remarks>
    /// Only cameras that are watched are relayed. All viewers watch the same cameras: those of the most recent
    /// speakers. A speaker watches one further camera in place of their own, which explains the added 1. This group is
    /// assumed to have its proportional share of those cameras.
    /// </remarks>
    public Flow RelayedIn(MediaUse all) =>
        new(
            Audio,
            all.Cameras == 0 ? 0 : Cameras * Math.Min(1, (all.CamerasShown + 1.0) / all.Cameras),
            Math.Min(Screens, VideosMax)
        );

    /// <summary>The number of cameras that a participant can receive in addition to the shared screens.</summary>
    private int CamerasShown => VideosMax - Math.Min(Screens, VideosMax);

    /// <summary>Returns how many streams of one kind this group receives, counted once for each receiver.</summary>
    /// <param name="sendersHere">The number of senders of that kind in this group.</param>
    /// <param name="senders">The number of senders of that kind in the whole conference.</param>
    /// <param name="streamsMax">The maximum number of such streams that one participant receives.</param>
    private double Received(int sendersHere, int senders, int streamsMax)
    {
        if (Participants < 1 || senders < 1)
            return 0;
        var bySenders = (double)sendersHere * Math.Min(senders - 1, streamsMax);
        var byOthers = (double)Math.Max(0, Participants - sendersHere) * Math.Min(senders, streamsMax);
        return bySenders + byOthers;
    }

    /// <summary>A number of forwarded streams of each kind, counted once for each receiver.</summary>
    internal readonly record struct Flow(double Voices, double Cameras, double Screens)
    {
        /// <summary>
        /// The load of these streams: one unit for an audio stream, two for a camera, three for a screen.
        /// </summary>
        public double Units => Voices + (2 * Cameras) + (3 * Screens);

        public double Mbit => (Voices * AudioMbit) + ((Cameras + Screens) * VideoMbit);
    }
}
