using System.Text;
using System.Text.Json.Nodes;

namespace ActorCluster.Client.Tests;

/// <summary>
/// Plays one script of docs/client-vectors/ (its README says what the steps mean) to a <see cref="ClientSession"/>.
/// </summary>
internal sealed class VectorRun(JsonObject script)
{
    private readonly ClientSession _session = new(
        new ClusterClientOptions
        {
            Hosts = [.. script["hosts"]!.AsArray().Select(h => new Uri((string)h!))],
            NewestMax = (int?)script["newestMax"],
        }
    );
    private static readonly Dictionary<string, Func<string, string>> Fields = new()
    {
        ["room"] = static name => name,
        ["private"] = RoomAddress.Private,
        ["direct"] = RoomAddress.Direct,
        ["conference"] = RoomAddress.Conference,
    };

    private readonly Dictionary<PendingCommand, string> _names = [];
    private readonly List<(TimeSpan At, RetryTimer Timer)> _timers = [];
    private readonly List<ClientEffect> _effects = [];
    private TimeSpan _now;

    public void Play()
    {
        var number = 0;
        foreach (var step in script["steps"]!.AsArray())
        {
            number++;
            var found = Perform(step!.AsObject());
            Assert.True(
                JsonNode.DeepEquals(step["expect"], found),
                $"{script["name"]}, step {number}\n  expected {step["expect"]!.ToJsonString()}\n  found    {found.ToJsonString()}"
            );
        }
    }

    private JsonArray Perform(JsonObject step)
    {
        var found = new JsonArray();
        if (step["open"] is not null)
        {
            found.Add(Dial());
            _session.OnOpened(_effects);
        }
        else if (step["fail"] is { } failure)
        {
            found.Add(Dial());
            _session.OnLost((string)failure!, _now, _effects);
        }
        else if (step["lost"] is { } reason)
            _session.OnLost((string)reason!, _now, _effects);
        else if (step["frame"] is { } frame)
            _session.OnReceived(Encoding.UTF8.GetBytes(frame.ToJsonString()), _now, _effects);
        else if (step["raw"] is { } raw)
            _session.OnReceived(Encoding.UTF8.GetBytes((string)raw!), _now, _effects);
        else if (step["advance"] is { } span)
            Advance(TimeSpan.FromMilliseconds((int)span!));
        else if (step["seconds"] is { } seconds)
            for (var i = 0; i < (int)seconds; i++)
                _session.Tick(_effects);
        else
            _session.Submit(CommandOf(step), _effects);
        foreach (var effect in _effects)
            found.Add(Told(effect));
        _effects.Clear();
        return found;
    }

    /// <summary>The scripts are for every client, and only some say what they have seen when they leave.</summary>
    private static JsonObject WithoutOptions(JsonObject frame)
    {
        if ((string?)frame["cmd"] == "leave")
        {
            frame.Remove("seenSeq");
            frame.Remove("seenAt");
        }
        return frame;
    }

    private JsonObject Dial()
    {
        var next = _session.NextHost();
        var dial = new JsonObject
        {
            ["dial"] = next.Host.OriginalString,
            ["pauseMs"] = (int)next.Pause.TotalMilliseconds,
        };
        if (next.RandomPause > TimeSpan.Zero)
            dial["randomMs"] = (int)next.RandomPause.TotalMilliseconds;
        if (next.Limit != TimeSpan.FromSeconds(2))
            dial["limitMs"] = (int)next.Limit.TotalMilliseconds;
        return dial;
    }

    private void Advance(TimeSpan span)
    {
        var until = _now + span;
        while (_timers.Where(t => t.At <= until).OrderBy(t => t.At).FirstOrDefault() is { Timer: not null } due)
        {
            _timers.Remove(due);
            _now = due.At;
            _session.OnTimer(due.Timer, _effects);
        }
        _now = until;
    }

    private PendingCommand CommandOf(JsonObject step)
    {
        var kind = Enum.Parse<CommandKind>((string)step["cmd"]!, ignoreCase: true);
        var room = Fields
            .Select(f => (string?)step[f.Key] is { } name ? f.Value(name) : null)
            .FirstOrDefault(r => r is not null)
            ?? "";
        var command = PendingCommand.Of(
            kind,
            room,
            new()
            {
                Seq = (long?)step["seq"],
                Text = (string?)step["text"],
                Reply = (long?)step["reply"],
                Off = (bool?)step["off"] ?? false,
                Title = (string?)step["title"],
                Topic = (string?)step["topic"],
                Act = (string?)step["act"],
                Whom = (string?)step["whom"],
                After = (long?)step["after"],
                Before = (long?)step["before"],
                Behind = (string?)step["behind"],
                Limit = (int?)step["limit"],
                Newest = (int?)step["newest"],
                Name = (string?)step["name"],
                Bytes = (long?)step["bytes"],
                File = (string?)step["file"],
                Files = step["files"]?.AsArray().Select(f => (string)f!).ToList(),
                Users = step["users"]?.AsArray().Select(u => (string)u!).ToList(),
            }
        );
        _names.Add(command, (string)step["command"]!);
        return command;
    }

    private JsonObject Told(ClientEffect effect)
    {
        switch (effect)
        {
            case ClientEffect.Send(var frame):
                return new() { ["send"] = WithoutOptions(JsonNode.Parse(frame)!.AsObject()) };
            case ClientEffect.Reset(var command):
                return new() { ["done"] = _names[command], ["reset"] = true };
            case ClientEffect.Deliver(var items):
                return new() { ["items"] = Of(items.Room, "items", VectorItems.Plain(items.Items)) };
            case ClientEffect.EndRoom(var room):
                return new() { ["ended"] = Of(room.Room, "code", room.Code) };
            case ClientEffect.Skip(var skipped):
                return new() { ["skipped"] = Of(skipped.Room, "after", skipped.After) };
            case ClientEffect.Rewind(var rewound):
                return new() { ["rewound"] = Of(rewound.Room, "after", rewound.After) };
            case ClientEffect.Typing(var typing):
                return new() { ["typing"] = Of(typing.Room, "user", typing.User) };
            case ClientEffect.RoomsChanged:
                return new() { ["rooms"] = "changed" };
            case ClientEffect.Disconnect:
                return new() { ["close"] = true };
            case ClientEffect.GiveUp(var code, _):
                return new() { ["giveUp"] = code };
            case ClientEffect.ReportConnectionChange(ConnectionChange.Connected(var node, var resumed)):
                return new()
                {
                    ["state"] = "connected",
                    ["node"] = node,
                    ["resumed"] = resumed,
                };
            case ClientEffect.ReportConnectionChange(var change):
                var name = change.GetType().Name;
                return new() { ["state"] = char.ToLowerInvariant(name[0]) + name[1..] };
            case ClientEffect.SetTimer(var after, var timer):
                _timers.Add((_now + after, timer));
                return new() { ["timer"] = (int)after.TotalMilliseconds };
            case ClientEffect.Complete(var command, { Code: { } code }):
                return new() { ["done"] = _names[command], ["err"] = code };
            case ClientEffect.Complete(var command, var answer):
                return new() { ["done"] = _names[command], ["ok"] = VectorItems.Plain(answer) };
            default:
                throw new InvalidOperationException($"No rule for {effect}.");
        }
    }

    private static JsonObject Of(string room, string field, JsonNode value)
    {
        var told = VectorItems.Where(room);
        told[field] = value;
        return told;
    }
}
