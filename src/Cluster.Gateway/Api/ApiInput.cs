using System.Buffers.Text;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorCluster.Gateway;

/// <summary>
/// Reads the path, query and body of an HTTP API request. Each member throws <see cref="ApiProblem"/> for invalid
/// input.
/// </summary>
internal sealed class ApiInput(HttpRequest request)
{
    private static readonly UTF8Encoding s_strictUtf8 = new(
        encoderShouldEmitUTF8Identifier: false,
        throwOnInvalidBytes: true
    );

    /// <summary>
    /// The room's address, as <see cref="ClientFrame.AddressOf"/> would return it; null on a route without a room. It
    /// is empty, and is later rejected, if a public room's name starts with the prefix of another kind of room.
    /// </summary>
    public string? Address =>
        request.RouteValues["kind"] is not string kind
            ? null
            : (kind.ToLowerInvariant(), Segment("name")) switch
            {
                ("rooms", var name) => RoomKey.KindOf(name) == RoomKind.Public ? name : "",
                ("private", var id) => RoomKey.Private(id),
                ("direct", var user) => RoomKey.DirectOf(user),
                ("conferences", var name) => ConferenceKey.Of(name),
                _ => throw new ApiProblem(
                    "NotFound",
                    "There is no such route. The route of a room begins with rooms, private, direct or conferences."
                ),
            };

    public long Seq => ParseNumber("seq", Segment("seq"));

    /// <summary>
    /// The decoded <c>cursor</c> parameter, which is the <c>next</c> value of the previous page; empty for the first
    /// page.
    /// </summary>
    public string Cursor
    {
        get
        {
            if (Text("cursor") is not { Length: > 0 } cursor)
                return "";
            var text = Base64Url.IsValid(cursor) ? Encoding.UTF8.GetString(Base64Url.DecodeFromChars(cursor)) : null;
            if (text is null || text.Contains('\0', StringComparison.Ordinal))
                throw ApiProblem.Invalid("cursor is not valid; pass the value of next from the previous page.");
            return text;
        }
    }

    public static long ParseNumber(string name, string text) =>
        long.TryParse(text.Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw ApiProblem.Invalid($"{name} must be an integer of 0 or more.");

    public string? Text(string name) =>
        request.Query[name].Distinct().ToList() switch
        {
            [] => null,
            [var only] => only,
            _ => throw ApiProblem.Invalid($"{name} is given several times; this route takes one."),
        };

    public long? Number(string name) => Text(name) is { Length: > 0 } text ? ParseNumber(name, text) : null;

    public bool Flag(string name) =>
        Text(name)?.Trim().ToLowerInvariant() switch
        {
            null or "" or "false" or "0" => false,
            "true" or "1" => true,
            _ => throw ApiProblem.Invalid($"{name} must be true or false."),
        };

    /// <summary>
    /// Reads a time, given in milliseconds since 1970 or in ISO 8601, as milliseconds since 1970. A time without a zone
    /// is UTC. Returns null if the parameter is absent.
    /// </summary>
    public long? Time(string name)
    {
        if (Text(name)?.Trim() is not { Length: > 0 } text)
            return null;
        if (text.All(char.IsAsciiDigit))
            return ValidateMilliseconds(name, ParseNumber(name, text));
        var startsWithYear = text is [_, _, _, _, '-', ..];
        if (
            startsWithYear
            && DateTimeOffset.TryParse(
                RestorePlusSign(text),
                CultureInfo.InvariantCulture,
                DateTimeStyles.AssumeUniversal,
                out var time
            )
        )
            return time.ToUnixTimeMilliseconds();
        throw ApiProblem.Invalid(
            $"{name} is not a time; give one like 2027-01-31T09:00:00Z, or milliseconds since 1970."
        );
    }

    public ImmutableArray<string> List(string name) => [.. request.Query[name].OfType<string>()];

    /// <summary>
    /// Returns a fully decoded route value. Routing leaves %2F encoded but decodes %25, so only the raw request target
    /// distinguishes a slash from a literal "%2F" in a name.
    /// </summary>
    public string Segment(string name)
    {
        var value = (string)request.RouteValues[name]!;
        if (!value.Contains("%2F", StringComparison.OrdinalIgnoreCase))
            return value;
        var rawSegments = request
            .HttpContext.Features.GetRequiredFeature<IHttpRequestFeature>()
            .RawTarget.Split('?')[0]
            .Split('/');
        var routedSegments = request.Path.Value!.Split('/');

        // Locate the segment by its distance from the end, because the raw target may also contain a path base.
        var fromEnd = routedSegments.Length - Array.IndexOf(routedSegments, value);
        return fromEnd <= rawSegments.Length ? Uri.UnescapeDataString(rawSegments[^fromEnd]) : value;
    }

    /// <summary>Parses a command from the request's body, which must be a JSON object or empty, or the query of a GET.</summary>
    public async Task<ClientFrame.Command> CommandAsync(string name)
    {
        var body = HttpMethods.IsGet(request.Method)
            ? ServerFrames.Write(json => WriteQuery(json, name))
            : await ReadBodyAsync().ConfigureAwait(false);
        ClientFrame frame;
        try
        {
            using var document = JsonDocument.Parse(body, new JsonDocumentOptions { MaxDepth = ClientFrame.DepthMax });
            if (document.RootElement.ValueKind != JsonValueKind.Object)
                throw ApiProblem.Invalid("The body is not a JSON object.");
            RejectFieldsInQuery(name, document.RootElement);
            frame = ClientFrame.Parse(document.RootElement, name, Address);
        }
        catch (JsonException cause)
        {
            frame = ClientFrame.RejectIfTooDeep(body, id: 1)
                ?? throw ApiProblem.Invalid(
                    $"The body is not JSON at line {cause.LineNumber + 1}, byte {cause.BytePositionInLine + 1}."
                );
        }
        catch (InvalidOperationException)
        {
            throw ApiProblem.Invalid("The body contains half of a surrogate pair; split text only between characters.");
        }
        return frame is ClientFrame.BadCommand bad
            ? throw new ApiProblem(bad.Code, bad.Reason)
            : (ClientFrame.Command)frame;
    }

    private static long ValidateMilliseconds(string name, long number) =>
        InputMistakes.CheckTimestamp(name, number) is { } mistake
            ? throw ApiProblem.Invalid($"{mistake} A time like 2027-01-31T09:00:00Z works too.")
            : number;

    /// <summary>
    /// Restores the plus sign of a time zone offset, which arrives as a space if the client did not escape it.
    /// </summary>
    private static string RestorePlusSign(string time) =>
        time.Contains('T', StringComparison.Ordinal) ? time.Replace(' ', '+') : time;

    private void WriteQuery(Utf8JsonWriter json, string command)
    {
        foreach (var (name, kind, _) in CommandBindings.Find(command)!.Fields ?? [])
        {
            if (Text(name) is not { Length: > 0 } text)
                continue;
            if (kind == FieldKind.Flag)
                json.WriteBoolean(name, Flag(name));
            else if (kind is FieldKind.Number or FieldKind.Time)
                json.WriteNumber(name, (kind == FieldKind.Time ? Time(name) : Number(name)) ?? 0);
            else
                json.WriteString(name, text);
        }
    }

    private void RejectFieldsInQuery(string command, JsonElement body)
    {
        foreach (var field in CommandBindings.Find(command)!.FieldNames)
        {
            if (InputMistakes.IsSet(request.Query[field].ToString()) && !body.TryGetProperty(field, out _))
                throw ApiProblem.Invalid(
                    $"{field} would be ignored in the query; this route reads its path and its JSON body."
                );
        }
    }

    /// <summary>
    /// Reads the body and converts it to UTF-8 from the encoding that its byte order mark or Content-Type names.
    /// </summary>
    public async Task<byte[]> ReadBodyAsync()
    {
        using var bytes = new MemoryStream();
        var buffer = new byte[4_096];
        while (
            await request.Body.ReadAsync(buffer, request.HttpContext.RequestAborted).ConfigureAwait(false)
                is > 0
                    and var length
        )
        {
            bytes.Write(buffer, 0, length);
            if (bytes.Length > GatewayLimits.FrameBytes)
                throw new ApiProblem("BodyTooLarge", $"The body may have at most {GatewayLimits.FrameBytes} bytes.");
        }
        // This prevents CSRF: a form on another site can post without a preflight, but not with this content type.
        if ((bytes.Length > 0 || HttpMethods.IsPost(request.Method)) && !request.HasJsonContentType())
            throw new ApiProblem("NotJson", "Send the header Content-Type: application/json.");
        if (bytes.Length == 0)
            return [.. "{}"u8];
        bytes.Position = 0;
        try
        {
            var charsetName = request.GetTypedHeaders().ContentType?.Charset.Value?.Trim('"');
            var charset =
                charsetName is not null && !charsetName.StartsWith("utf8", StringComparison.OrdinalIgnoreCase)
                    ? Encoding.GetEncoding(
                        charsetName,
                        EncoderFallback.ExceptionFallback,
                        DecoderFallback.ExceptionFallback
                    )
                    : s_strictUtf8;
            using var reader = new StreamReader(bytes, charset, detectEncodingFromByteOrderMarks: true);
            return Encoding.UTF8.GetBytes(await reader.ReadToEndAsync().ConfigureAwait(false));
        }
        catch (Exception cause) when (cause is ArgumentException or NotSupportedException)
        {
            throw new ApiProblem("NotJson", "The body's encoding cannot be read; send UTF-8.");
        }
    }
}
