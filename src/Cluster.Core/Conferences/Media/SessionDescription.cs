using System.Collections.Immutable;
using System.Text;

namespace ActorCluster.Media;

/// <summary>A browser's SDP offer or answer, validated line by line.</summary>
/// <param name="Text">
/// The text to pass to the media server: the original, with its ICE candidates filtered and rebuilt.
/// </param>
/// <param name="Session">
/// The user name and session id from the SDP origin line (<c>o=</c>), which are the same in all offers of one
/// <c>RTCPeerConnection</c>.
/// </param>
/// <param name="Sections">The type (<c>audio</c> or <c>video</c>) and <c>mid</c> of each media section.</param>
internal sealed record SessionDescription(
    string Text,
    string Session,
    ImmutableArray<(string Type, string Mid)> Sections
)
{
    public const int CharactersMax = 60_000;

    /// <exception cref="MediaException">The text is not a valid session description, or is too long.</exception>
    public static SessionDescription Read(string sdp, CandidateFilter candidates)
    {
        if (sdp.Length > CharactersMax)
            throw Invalid(
                $"has {sdp.Length:N0} characters; {CharactersMax:N0} are allowed. Offer fewer codecs or streams"
            );
        if (!sdp.StartsWith("v=0\r\n", StringComparison.Ordinal) && !sdp.StartsWith("v=0\n", StringComparison.Ordinal))
            throw Invalid("does not begin with v=0. Send the text that RTCPeerConnection has generated");

        var output = new StringBuilder(sdp.Length);
        var session = "";
        var sections = ImmutableArray.CreateBuilder<(string Type, string Mid)>();
        foreach (var line in sdp.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(l => l.TrimEnd('\r')))
        {
            if (
                line.Length < 2
                || !char.IsAsciiLetterLower(line[0])
                || line[1] != '='
                || line.Any(c => c is < ' ' or > '~')
            )
                throw Invalid("has a line that is not valid SDP");
            var outputLine = line;
            if (line.StartsWith("o=", StringComparison.Ordinal))
                session = string.Join(' ', line.Split(' ').Take(2));
            else if (line.StartsWith("m=", StringComparison.Ordinal))
                sections.Add((TypeOf(line), ""));
            else if (line.StartsWith("a=mid:", StringComparison.Ordinal) && sections.Count > 0)
                sections[^1] = (sections[^1].Type, line["a=mid:".Length..]);
            else if (line.StartsWith("a=candidate:", StringComparison.OrdinalIgnoreCase))
                outputLine = candidates.Accept(line[2..]) is { } candidate ? "a=" + candidate : "";
            else if (line.StartsWith("a=remote-candidates", StringComparison.OrdinalIgnoreCase))
                outputLine = "";
            if (outputLine.Length > 0)
                output.Append(outputLine).Append("\r\n");
        }
        if (session.Length == 0 || sections.Count == 0)
            throw Invalid("has no origin or no media section");
        if (sections.Any(s => s.Mid.Length == 0) || sections.DistinctBy(s => s.Mid).Count() < sections.Count)
            throw Invalid("has a media section without a unique mid");
        return new(output.ToString(), session, sections.ToImmutable());
    }

    /// <summary>Pairs each section's <c>mid</c> with the kind that the client has given for it.</summary>
    /// <exception cref="MediaException">The kinds do not fit the sections.</exception>
    public ImmutableArray<(string Mid, MediaKind Kind)> AssignKinds(IReadOnlyList<MediaKind> kinds)
    {
        if (kinds.Count != Sections.Length)
            throw Invalid(
                $"has {Sections.Length} media sections, and {kinds.Count} kinds were given. Pass one per section"
            );
        for (var i = 0; i < kinds.Count; i++)
        {
            if (!Enum.IsDefined(kinds[i]) || Sections[i].Type != (kinds[i] == MediaKind.Audio ? "audio" : "video"))
                throw Invalid($"has {Sections[i].Type} in section {i + 1}, which cannot be {kinds[i]}");
        }
        return [.. Sections.Select((section, i) => (section.Mid, kinds[i]))];
    }

    /// <summary>Returns the RTP format that an SDP answer has negotiated.</summary>
    public static RtpFormat FormatOf(string answer) =>
        new(
            answer.Contains("\na=simulcast:", StringComparison.Ordinal),
            ExtensionId(answer, "urn:ietf:params:rtp-hdrext:ssrc-audio-level"),
            ExtensionId(answer, "urn:3gpp:video-orientation")
        );

    /// <summary>
    /// Reads an RTP header extension's id from a line such as <c>a=extmap:1/recvonly URI</c>; 0 if there is none.
    /// </summary>
    private static int ExtensionId(string sdp, string uri) =>
        sdp.Split('\n')
            .Where(line =>
                line.StartsWith("a=extmap:", StringComparison.Ordinal)
                && line.Contains($" {uri}", StringComparison.Ordinal)
            )
            .Select(line => int.TryParse(line.Split(':', '/', ' ')[1], out var id) ? id : 0)
            .FirstOrDefault();

    private static string TypeOf(string line)
    {
        if (line.StartsWith("m=audio ", StringComparison.Ordinal))
            return "audio";
        if (line.StartsWith("m=video ", StringComparison.Ordinal))
            return "video";
        throw Invalid("has a media section that is neither audio nor video. Leave data channels out");
    }

    private static MediaException Invalid(string problem) =>
        new(MediaFailure.Refused, $"The session description {problem}.");
}
