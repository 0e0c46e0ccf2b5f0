using System.Buffers.Text;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway;

/// <summary>Authenticates conference guests by their guest link, and limits the commands that they may send.</summary>
internal static class Guests
{
    /// <summary>
    /// The only role of a guest's principal, which the application's policy, filters and directory see.
    /// </summary>
    public const string Role = "conference-guest";

    /// <summary>The maximum length of a guest's name, in UTF-16 code units.</summary>
    private const int NameCharactersMax = 40;

    /// <summary>The minimum length of the secret that a guest's client chooses, in UTF-16 code units.</summary>
    private const int SecretCharactersMin = 16;

    /// <summary>The length of the hash in a guest's user id, which distinguishes guests with the same name.</summary>
    private const int TagBytes = 8;

    private static readonly Rejection s_notAllowed = new(
        nameof(RoomRefusal.NotAllowed),
        "A guest can only take part in the conference of their link."
    );

    /// <summary>
    /// Authenticates a header of the form <c>Bearer LINK.SECRET.NAME</c>: the guest link's token, a secret that the
    /// guest's client has chosen, and the guest's name in Base64url. The guest's id is derived from that secret, so
    /// another holder of the link cannot impersonate them.
    /// </summary>
    /// <param name="authorization">The request's <c>Authorization</c> header.</param>
    /// <param name="links">Validates guest links; null if the server admits no guests.</param>
    public static Credentials Authenticate(string authorization, GuestLinks? links)
    {
        if (links is null)
            return Credentials.Rejected("This server does not allow guests (AllowsGuests).");
        if (
            authorization.Split(' ', '.')
                is not ["Bearer", var token, { Length: >= SecretCharactersMin } secret, var encoded]
            || links.Open(token) is not { } link
            || !Base64Url.IsValid(encoded)
        )
            return Credentials.Rejected(
                "This guest link is not valid. Check that it is complete, or ask a host for a new one."
            );
        if (link.Expires <= links.Now)
            return Credentials.Rejected("This guest link has expired. Ask a host for a new one.");
        if (
            ChatNames.TryNormalize(Encoding.UTF8.GetString(Base64Url.DecodeFromChars(encoded)))
            is not { Length: <= NameCharactersMax } name
        )
            return Credentials.Rejected(
                $"A guest's name must have 1 to {NameCharactersMax} characters and no control characters."
            );

        var tag = Base64Url.EncodeToString(
            SHA256.HashData(Encoding.UTF8.GetBytes($"{secret}\n{link.Conference}\n{name}")).AsSpan(0, TagBytes)
        );
        var user = $"{name} (guest {tag})";
        var principal = new ClaimsPrincipal(
            new ClaimsIdentity([new(ClaimTypes.Name, user), new(ClaimTypes.Role, Role)], "guest link")
        );
        return new Credentials(principal, link.Expires) { User = user, Guest = link };
    }

    /// <summary>
    /// Returns null if a guest may send the command, and otherwise a rejection.
    /// </summary>
    /// <param name="link">The link by which the guest connected.</param>
    /// <param name="command">The command's name in the protocol.</param>
    /// <param name="room">The key of the room that the command names; null if it names none.</param>
    public static Rejection? Check(GuestLink link, string command, string? room) =>
        CommandBindings.Find(command)?.ForGuests switch
        {
            GuestAccess.Always => null,
            GuestAccess.InTheirConference when room == ConferenceKey.Of(link.Conference) => null,
            _ => s_notAllowed,
        };
}
