using System.Buffers.Text;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Rooms;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorCluster.Gateway;

/// <summary>Reads the path, query and body of a request. Each call throws <see cref="ApiProblem"/> for what cannot be read.</summary>
internal sealed class ApiInput(HttpRequest request)
{
    private static readonly UTF8Encoding s_strictUtf8 = new(
        encoderShouldEmitUTF8Identifier: false,
        throwOnInvalidBytes: true
    );

    /// <summary>The room as a client of the protocol names it; null on a route without one.</summary>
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
                    "There is no such route. A room's begins with rooms, private, direct or conferences."
                ),
            };

    public long Seq => NumberOf("seq", Segment("seq"));

    /// <summary>The value of <c>next</c> in the page before; empty for the first page.</summary>
    public string Cursor =>
        Text("cursor") is not { Length: > 0 } cursor ? ""
        : Base64Url.IsValid(cursor)
        && Encoding.UTF8.GetString(Base64Url.DecodeFromChars(cursor)) is var text
        && !text.Contains('\0', StringComparison.Ordinal)
            ? text
        : throw ApiProblem.Invalid("cursor is not the value of next in an earlier page.");

    public static long NumberOf(string name, string text) =>
        long.TryParse(text.Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw ApiProblem.Invalid($"{name} is no whole number of 0 or more.");

    public string? Text(string name) =>
        request.Query[name].Distinct().ToList() switch
        {
            [] => null,
            [var only] => only,
            _ => throw ApiProblem.Invalid($"{name} is given several times; this route takes one."),
        };

    public long? Number(string name) => Text(name) is { Length: > 0 } text ? NumberOf(name, text) : null;

    public bool Flag(string name) =>
        Text(name)?.Trim().ToLowerInvariant() switch
        {
            null or "" or "false" or "0" => false,
            "true" or "1" => true,
            _ => throw ApiProblem.Invalid($"{name} is true or false."),
        };

    /// <summary>In milliseconds since 1970, from that number or from ISO 8601. A time without a zone is UTC.</summary>
    public long? Time(string name) =>
        Text(name)?.Trim() is not { Length: > 0 } text ? null
        : text.All(char.IsAsciiDigit) ? Milliseconds(name, NumberOf(name, text))
        : text is [_, _, _, _, '-', ..]
        && DateTimeOffset.TryParse(
            Plus(text),
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var time
        )
            ? time.ToUnixTimeMilliseconds()
        : throw ApiProblem.Invalid(
            $"{name} is no time; give one like 2027-01-31T09:00:00Z, or milliseconds since 1970."
        );

    public ImmutableArray<string> List(string name) => [.. request.Query[name].OfType<string>()];

    /// <summary>Routing leaves %2F encoded but decodes %25, so only the request line tells a slash from a name with "%2F" in it.</summary>
    public string Segment(string name)
    {
        var value = (string)request.RouteValues[name]!;
        if (!value.Contains("%2F", StringComparison.OrdinalIgnoreCase))
            return value;
        var sent = request
            .HttpContext.Features.GetRequiredFeature<IHttpRequestFeature>()
            .RawTarget.Split('?')[0]
            .Split('/');
        var routed = request.Path.Value!.Split('/');
        var fromEnd = routed.Length - Array.IndexOf(routed, value);
        return fromEnd <= sent.Length ? Uri.UnescapeDataString(sent[^fromEnd]) : value;
    }

    /// <summary>A command with the fields of the body, which must be a JSON object or empty.</summary>
    public async Task<ClientFrame.Command> CommandAsync(string name)
    {
        var body = await ReadBodyAsync().ConfigureAwait(false);
        ClientFrame frame;
        try
        {
            using var document = JsonDocument.Parse(body, new JsonDocumentOptions { MaxDepth = ClientFrame.DepthMax });
            if (document.RootElement.ValueKind != JsonValueKind.Object)
                throw ApiProblem.Invalid("The body is no JSON object.");
            RejectFieldsInQuery(name, document.RootElement);
            frame = ClientFrame.Parse(document.RootElement, name, Address);
        }
        catch (JsonException fault)
        {
            frame = ClientFrame.TooDeep(body, id: 1)
                ?? throw ApiProblem.Invalid(
                    $"The body is not JSON at line {fault.LineNumber + 1}, byte {fault.BytePositionInLine + 1}."
                );
        }
        catch (InvalidOperationException)
        {
            throw ApiProblem.Invalid(
                "The body has half of a surrogate pair, which is no text; split text only between characters."
            );
        }
        return frame is ClientFrame.BadCommand bad
            ? throw new ApiProblem(bad.Code, bad.Why)
            : (ClientFrame.Command)frame;
    }

    private static long Milliseconds(string name, long number) =>
        Mistakes.OfTime(name, number) is { } why
            ? throw ApiProblem.Invalid($"{why} A time like 2027-01-31T09:00:00Z works too.")
            : number;

    /// <summary>A zone's plus sign that was not escaped arrives as a space.</summary>
    private static string Plus(string time) =>
        time.Contains('T', StringComparison.Ordinal) ? time.Replace(' ', '+') : time;

    private void RejectFieldsInQuery(string command, JsonElement body)
    {
        foreach (var field in FieldCheck.FieldsOf(command))
        {
            if (Mistakes.IsSet(request.Query[field].ToString()) && !body.TryGetProperty(field, out _))
                throw ApiProblem.Invalid(
                    $"{field} would be ignored in the query; this route reads its path and its JSON body."
                );
        }
    }

    /// <summary>As UTF-8, from the encoding that a byte order mark or the header names.</summary>
    private async Task<byte[]> ReadBodyAsync()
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
                throw new ApiProblem("BodyTooLarge", $"A body has at most {GatewayLimits.FrameBytes} bytes.");
        }
        // A form of another site can post without asking first, but cannot name this type.
        if ((bytes.Length > 0 || HttpMethods.IsPost(request.Method)) && !request.HasJsonContentType())
            throw new ApiProblem("NotJson", "Send the header Content-Type: application/json.");
        if (bytes.Length == 0)
            return [.. "{}"u8];
        bytes.Position = 0;
        try
        {
            var named = request.GetTypedHeaders().ContentType?.Charset.Value?.Trim('"');
            var charset =
                named is not null && !named.StartsWith("utf8", StringComparison.OrdinalIgnoreCase)
                    ? Encoding.GetEncoding(named, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback)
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
