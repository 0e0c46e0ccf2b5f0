using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Presence;
using ActorCluster.Reports;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorCluster.WebPush;

/// <summary>Decides at the moment of sending what a device may be told. A push can wait for hours.</summary>
internal sealed class PushContent(
    IServiceProvider services,
    RoomsFeature rooms,
    OptionsFeature settings,
    ClusterGateway gateway,
    IOptions<WebPushOptions> options
)
{
    /// <summary>Services take 4,096 bytes, but Firefox on Android drops a push of over about 2,900.</summary>
    private const int BytesMax = 2_800;
    private const int TextCharactersMax = 200;

    private static readonly TimeSpan s_checkTimeout = TimeSpan.FromSeconds(10);
    private static readonly JsonWriterOptions s_json = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public async Task<bool> IsSignedInAsync(PushDevice device, CancellationToken stop)
    {
        if (
            services.GetService<SignInCheck>() is { } accounts
            && accounts.SignInOf(device.Principal) is { } signIn
            && await accounts.StateOfAsync(signIn).WaitAsync(s_checkTimeout, stop).ConfigureAwait(false)
                != SignInState.Valid
        )
            return false;
        return options.Value.IsSignedIn is not { } check
            || await new ApplicationCalls(services, s_checkTimeout)
                .RunAsync((scope, cancel) => check(scope, device.Principal, cancel))
                .ConfigureAwait(false);
    }

    /// <summary>Returns the JSON for worker.js; null if the user no longer wants the push, or may not get it.</summary>
    public async Task<string?> CreateAsync(WaitingPush push, PushDevice device)
    {
        if (
            await new PresenceStore(rooms.Journal.Store).FindAsync(push.User).ConfigureAwait(false)
            is [{ Show: Availability.DoNotDisturb }]
        )
            return null;
        var caller = new Caller(push.User, device.Principal);
        if (push.Room.Length > 0)
            return await OfMessageAsync(push, device, caller).ConfigureAwait(false);
        return
            await QueueOfAsync(caller).ConfigureAwait(false) is { Reports: [var newest] } queue && newest.Id >= push.Seq
            ? FormattableString.Invariant($$"""{"reports":{{queue.Count}}}""")
            : null;
    }

    /// <summary>Returns the newest open report that a user may see; null if the server takes no reports.</summary>
    public async Task<QueuePage?> QueueOfAsync(Caller caller) =>
        settings.Options.Inbox.Reports
            ? await AskAsync(caller, new QueueRequest(Room: null, Before: 0, Limit: 1)).ConfigureAwait(false)
            : null;

    private async Task<string?> OfMessageAsync(WaitingPush push, PushDevice device, Caller caller)
    {
        var journal = rooms.Journal;
        var listed = await journal.Lists.ListAsync(push.User, only: push.Room).ConfigureAwait(false);
        if (
            await journal.Unread.WithCountsAsync(push.User, listed).ConfigureAwait(false) is not [{ Unread: > 0 } entry]
            || !RoomAccess.Of(entry).Covers(push.Seq)
            || IsSilent(entry)
            || await journal.FindAsync(push.Room, push.Seq).ConfigureAwait(false)
                is not { Event: SaidEvent message } stored
            || stored.AtUnixMs != push.At.ToUnixTimeMilliseconds()
            || entry.Read >= Math.Max(push.Seq, message.EndedBy)
            || await journal.Conversations.BlockedByAsync(push.User, message.User).ConfigureAwait(false) is [_, ..]
                && message.User.Length > 0
            || await gateway.Dispatcher.AuthorizeAsync(caller, RoomEffects.Read, push.Room).ConfigureAwait(false)
                is not null
        )
            return null;
        var list = await AskAsync(caller, new OwnRoomsRequest()).ConfigureAwait(false);
        var badge = list.Rooms.Count(room =>
            RoomKey.KindOf(room.Room) != RoomKind.Conference
            && (room.Since == 0 || (room.Unread > 0 && !IsSilent(room)))
        );
        if (!options.Value.ShowsText || device.EndsUnnoticed || message.IsDeleted)
            return Json(push, badge, "", "");

        var author = await NameOfAsync(caller, message.User).ConfigureAwait(false);
        var place = entry.Title.Length > 0 || RoomKey.KindOf(push.Room) != RoomKind.Public ? entry.Title : push.Room;
        var title = string.Join(" · ", new[] { author, place }.Where(part => part.Length > 0));
        var text = message is { Text: "", Files: [var file, ..] } ? file.Name : message.Text;
        for (var length = TextCharactersMax; ; length /= 2)
        {
            var json = Json(push, badge, Shorten(title, length), Shorten(text, length));
            if (length == 0 || Encoding.UTF8.GetByteCount(json) <= BytesMax)
                return json;
        }
    }

    private static string Shorten(string text, int characters)
    {
        var length = text.EnumerateRunes().Take(characters).Sum(rune => rune.Utf16SequenceLength);
        return length == text.Length ? text : $"{text[..length]}…";
    }

    private static string Json(WaitingPush push, int badge, string title, string text)
    {
        var address = RoomFrames.AddressFor(push.User, push.Room);
        using var bytes = new MemoryStream();
        using (var json = new Utf8JsonWriter(bytes, s_json))
        {
            json.WriteStartObject();
            json.WriteString("room", address);
            json.WriteString("kind", ServerFrames.AddressField(address));
            json.WriteNumber("seq", push.Seq);
            json.WriteNumber("at", push.At.ToUnixTimeMilliseconds());
            json.WriteNumber("badge", badge);
            json.WriteString("title", title);
            json.WriteString("text", text);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(bytes.ToArray());
    }

    private async Task<string> NameOfAsync(Caller caller, string user)
    {
        if (user.Length == 0)
            return "";
        var found = await AskAsync(caller, new UsersRequest([user], Text: null, Limit: 1)).ConfigureAwait(false);
        return found is [{ DisplayName: { Length: > 0 } name }, ..] ? name : user;
    }

    private bool IsSilent(OwnRoom room) => room.Notify == NotifyLevel.None || room.MutedUntil > gateway.UtcNow;

    private async Task<T> AskAsync<T>(Caller caller, Request<T> request) =>
        UserCall.ValueOrThrow(await gateway.Dispatcher.DispatchAsync(caller, request).ConfigureAwait(false));
}
