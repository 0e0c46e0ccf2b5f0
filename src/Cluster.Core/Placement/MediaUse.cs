namespace ActorCluster.Placement;

/// <summary>What a conference asks of its media server: who is there, and how many of them send what.</summary>
/// <remarks>Measured with Janus: cost grows with senders times receivers, not with people.</remarks>
/// <param name="People">Present, whether they send or not.</param>
/// <param name="Audio">Microphones. One that is muted sends on, so it counts.</param>
/// <param name="Cameras">Cameras that are on.</param>
/// <param name="Screens">Screens that are shared.</param>
internal readonly record struct MediaUse(int People, int Audio, int Cameras, int Screens)
{
    /// <summary>Pictures that one person receives: screens first, then the cameras of whoever spoke last.</summary>
    public const int PicturesMax = 9;

    /// <summary>What a machine of two cores carries (<c>Cluster:Node:Capacity</c> 1).</summary>
    public const double UnitsPerCapacity = 1_650;

    private const double UnitsPerConnection = 10;
    private const double AudioMbit = 0.05;
    private const double PictureMbit = 0.8; // 640x480 at 30 frames/s.

    /// <summary>So many of a webinar's participants are expected on stage.</summary>
    private const int ExpectedOnStage = 3;

    /// <summary>Camera pictures that are forwarded in their small size, once for each receiver.</summary>
    public int SmallPictures { get; init; }

    /// <summary>Those of the people who cannot send, and so have one connection in place of two.</summary>
    public int Audience { get; init; }

    /// <summary>One unit is about 0.085 % of a core.</summary>
    public double Units => UnitsIn(this);

    /// <summary>What these people send to their server.</summary>
    public Flow Sent => new(Audio, Cameras, Screens);

    /// <summary>All talk with a camera on: what is reserved for people who have not come yet.</summary>
    public static MediaUse Expected(int people) => new(people, people, people, 0);

    public static MediaUse ExpectedInWebinar(int people) =>
        Expected(Math.Min(people, ExpectedOnStage)) with
        {
            People = people,
            Audience = Math.Max(0, people - ExpectedOnStage),
        };

    /// <summary>With other people added, or with <paramref name="sign"/> -1 taken away.</summary>
    public MediaUse Plus(MediaUse other, int sign = 1) =>
        new(
            People + (sign * other.People),
            Audio + (sign * other.Audio),
            Cameras + (sign * other.Cameras),
            Screens + (sign * other.Screens)
        )
        {
            Audience = Audience + (sign * other.Audience),
        };

    /// <summary>What these people cost their server, as a part of a conference.</summary>
    public double UnitsIn(MediaUse all)
    {
        var received = ReceivedIn(all);
        return (UnitsPerConnection * ((2 * People) - Audience))
            + received.Units
            - Math.Min(SmallPictures, received.Cameras);
    }

    /// <summary>What these people receive, as a part of a conference. Nobody receives their own streams.</summary>
    public Flow ReceivedIn(MediaUse all) =>
        new(
            Received(Audio, all.Audio, int.MaxValue),
            Received(Cameras, all.Cameras, all.CamerasShown),
            Received(Screens, all.Screens, PicturesMax)
        );

    /// <summary>
    /// What these people's server relays to another server of the conference. Viewers choose the same pictures, those of the last
    /// speakers, and the speakers among them choose one more in place of their own.
    /// </summary>
    public Flow RelayedIn(MediaUse all) =>
        new(
            Audio,
            all.Cameras == 0 ? 0 : Cameras * Math.Min(1, (all.CamerasShown + 1.0) / all.Cameras),
            Math.Min(Screens, PicturesMax)
        );

    private int CamerasShown => PicturesMax - Math.Min(Screens, PicturesMax);

    private double Received(int sendersHere, int senders, int most) =>
        People < 1 || senders < 1
            ? 0
            : ((double)sendersHere * Math.Min(senders - 1, most))
                + ((double)Math.Max(0, People - sendersHere) * Math.Min(senders, most));

    /// <summary>Streams on their way, each counted once for each receiver.</summary>
    internal readonly record struct Flow(double Voices, double Cameras, double Screens)
    {
        public double Units => Voices + (2 * Cameras) + (3 * Screens);

        public double Mbit => (Voices * AudioMbit) + ((Cameras + Screens) * PictureMbit);
    }
}
