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

    private const double UnitsPerPerson = 2 * 10; // One connection to send by, one to receive.

    /// <summary>Camera pictures that are forwarded in their small size, once for each receiver.</summary>
    public int SmallPictures { get; init; }

    /// <summary>One unit is about 0.085 % of a core.</summary>
    public double Units
    {
        get
        {
            if (People < 1) return 0;
            var cameras = Pictures(Cameras, PicturesMax - Math.Min(Screens, PicturesMax));
            var pictures = (2 * cameras) - Math.Min(SmallPictures, cameras) + (3 * Pictures(Screens, PicturesMax));
            return (UnitsPerPerson * People) + ((double)Audio * (People - 1)) + pictures;
        }
    }

    /// <summary>All talk with a camera on: what is reserved for people who have not come yet.</summary>
    public static MediaUse Expected(int people) => new(people, people, people, 0);

    /// <summary>How often pictures of that many senders are received, where nobody receives his own.</summary>
    private double Pictures(int senders, int most) =>
        senders < 1 ? 0 : ((double)senders * Math.Min(senders - 1, most)) + ((double)Math.Max(0, People - senders) * Math.Min(senders, most));
}
