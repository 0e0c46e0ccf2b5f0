using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using ActorCluster.Membership;

namespace ActorCluster.Conferences;

/// <summary>What the holder of a guest link may do: ask for admission to one conference, until a time.</summary>
/// <param name="Conference">Its name.</param>
/// <param name="Generation">The conference's <see cref="ConferenceState.LinkGeneration"/> when the link was made.</param>
/// <param name="Expires">Connections that came by it are closed then.</param>
internal sealed record GuestLink(string Conference, long Generation, DateTimeOffset Expires)
{
    public static readonly TimeSpan DefaultLifetime = TimeSpan.FromDays(1);
    public static readonly TimeSpan LifetimeMax = TimeSpan.FromDays(90);
}

/// <summary>Signs and checks guest links. Nothing is stored, so any node can do both. Thread-safe.</summary>
/// <remarks>Clients read the expiry and the conference from a link (docs/conferences.md), so its format is public.</remarks>
internal sealed class GuestLinks(Func<ImmutableArray<string>> secrets, TimeProvider time)
{
    private readonly TokenSeal _links = new(secrets, "actorcluster guest link v1");

    public DateTimeOffset Now => time.GetUtcNow();

    public string Seal(GuestLink link) =>
        _links.Seal(
            Encoding.UTF8.GetBytes(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{link.Expires.ToUnixTimeMilliseconds()}\n{link.Generation}\n{link.Conference}"
                )
            )
        );

    /// <summary>Null if this cluster has not made it. It may have expired.</summary>
    public GuestLink? Open(string token) =>
        _links.Open(token) is { } said
        && Encoding.UTF8.GetString(said).Split('\n') is [var expires, var generation, var conference]
            ? new(conference, Number(generation), DateTimeOffset.FromUnixTimeMilliseconds(Number(expires)))
            : null;

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
