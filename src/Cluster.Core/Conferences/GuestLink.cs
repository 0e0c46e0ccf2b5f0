using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using ActorCluster.Membership;

namespace ActorCluster.Conferences;

/// <summary>
/// The content of a guest link, which lets its holder ask for admission to one conference until it expires.
/// </summary>
/// <param name="Conference">The conference's name.</param>
/// <param name="Generation">
/// The conference's <see cref="ConferenceState.LinkGeneration"/> when the link was created.
/// </param>
/// <param name="Expires">The time at which the link expires, and the connections that used it are closed.</param>
internal sealed record GuestLink(string Conference, long Generation, DateTimeOffset Expires)
{
    public static readonly TimeSpan DefaultLifetime = TimeSpan.FromDays(1);
    public static readonly TimeSpan LifetimeMax = TimeSpan.FromDays(90);
}

/// <summary>Signs and checks guest links. Nothing is stored, so any node can do both. Thread-safe.</summary>
/// <remarks>
/// Clients read the expiry and the conference from a link (docs/conferences.md), so its format is public.
/// </remarks>
internal sealed class GuestLinks(Func<ImmutableArray<string>> secrets, TimeProvider time)
{
    private readonly TokenSeal _seal = new(secrets, "actorcluster guest link v1");

    public DateTimeOffset Now => time.GetUtcNow();

    public string Seal(GuestLink link) =>
        _seal.Seal(
            Encoding.UTF8.GetBytes(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{link.Expires.ToUnixTimeMilliseconds()}\n{link.Generation}\n{link.Conference}"
                )
            )
        );

    /// <summary>
    /// Returns the link in a token, or null if this cluster has not signed it. The caller must check the expiry.
    /// </summary>
    public GuestLink? Open(string token) =>
        _seal.Open(token) is { } payload
        && Encoding.UTF8.GetString(payload).Split('\n') is [var expires, var generation, var conference]
            ? new(conference, ParseNumber(generation), DateTimeOffset.FromUnixTimeMilliseconds(ParseNumber(expires)))
            : null;

    private static long ParseNumber(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
