using System.Collections.Concurrent;
using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Client;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>
/// People in a conference who write and raise their hands whatever happens. All that they were told must be in the
/// store, at that place and once.
/// </summary>
internal sealed class Attendees : IAsyncDisposable
{
    private const string Name = "all-hands";
    private const int People = 3;
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(400);

    private readonly ConcurrentQueue<(long Seq, string User, string Text)> _told = [];
    private readonly ConcurrentQueue<string> _findings = [];
    private readonly CancellationTokenSource _enough = new();
    private readonly CancellationTokenSource _over = new();
    private readonly Task _attending;
    private int _acknowledged;

    private Attendees(IEnumerable<(string User, ClusterClient Client)> people, ConcurrentQueue<string> errors) =>
        _attending = Task.WhenAll(people.Select(p => Task.Run(() => AttendAsync(p.User, p.Client, errors))));

    public int Acknowledged => _acknowledged;

    /// <summary>
    /// Connects all attendees before the first fault: a client that was never connected gives up after a few seconds,
    /// by design.
    /// </summary>
    public static async Task<Attendees> GatherAsync(IReadOnlyList<Uri> hosts, ConcurrentQueue<string> errors)
    {
        var people = new List<(string, ClusterClient)>();
        for (var i = 0; i < People; i++)
        {
            var options = new ClusterClientOptions
            {
                Hosts = [.. hosts.Skip(i), .. hosts.Take(i)],
                User = $"attendee{i}",
                SilenceLimit = Crowd.SilenceLimit,
            };
            var client = new ClusterClient(options);
            await client.ConnectAsync();
            people.Add((options.User, client));
        }
        return new Attendees(people, errors);
    }

    /// <summary>Waits for the answers to what is under way.</summary>
    public async ValueTask DisposeAsync()
    {
        await _enough.CancelAsync();
        _over.CancelAfter(TimeSpan.FromSeconds(15));
        await _attending;
    }

    /// <summary>What is wrong; to be asked once they have gone.</summary>
    public IEnumerable<string> Judge(DbConnection store)
    {
        var rows = new Dictionary<long, (string User, string Text)>();
        using (var command = store.CreateCommand())
        {
            command.CommandText =
                $"SELECT sequence_number, manifest, message FROM ac_journal WHERE persistence_id = 'conference/{Name}'";
            using var row = command.ExecuteReader();
            while (row.Read())
            {
                var stored = EventRow.At(row, 1).Decode().Event;
                rows.Add(row.GetInt64(0), (stored.User, (stored as SaidEvent)?.Text ?? ""));
            }
        }
        if (_acknowledged == 0)
            _findings.Enqueue("nothing was acknowledged");
        return _findings
            .Concat(
                _told
                    .Where(t => rows.GetValueOrDefault(t.Seq) != (t.User, t.Text))
                    .Select(t => $"{t} was told, and the store has {rows.GetValueOrDefault(t.Seq)} there")
            )
            .Concat(
                rows.Values.Where(r => r.Text.Length > 0)
                    .CountBy(r => r.Text)
                    .Where(c => c.Value > 1)
                    .Select(c => $"'{c.Key}' is stored {c.Value} times")
            )
            .Take(5)
            .Select(finding => $"In the conference, {finding}.");
    }

    private async Task AttendAsync(string user, ClusterClient connected, ConcurrentQueue<string> errors)
    {
        await using var client = connected;
        var (conference, last, wasOut) = (client.Conference(Name), 0L, true);
        conference.Ended += _ => wasOut = true;
        conference.ItemsReceived += batch =>
        {
            foreach (var item in batch.Items)
            {
                if (item.From <= last || (item.From > last + 1 && !wasOut))
                    _findings.Enqueue($"{user} was shown {item.From} after {last}");
                if (item.Kind == RoomItemKind.Message)
                    _told.Enqueue((item.Seq, item.User, item.Text));
                (last, wasOut) = (item.Seq, false);
            }
        };
        try
        {
            for (var i = 0; !_enough.IsCancellationRequested; i++, await Task.Delay(Between))
            {
                var text = i % 2 == 0 ? $"{user} says {i}" : "";
                try
                {
                    var seq = await (
                        text.Length > 0
                            ? conference.SayAsync(text, _over.Token)
                            : conference.DoAsync(i % 4 == 1 ? "hand" : "unhand", cancel: _over.Token)
                    );
                    if (seq > 0)
                        _told.Enqueue((seq, user, text));
                    Interlocked.Increment(ref _acknowledged);
                }
                catch (CommandRefusedException away) when (away.Code == ErrorCodes.NotInRoom)
                {
                    await conference.JoinAsync(cancel: _over.Token); // Who is away for long is let go.
                }
                catch (ClusterClientException unknown) when (unknown is not CommandRefusedException)
                {
                    if (errors.Count < 1_000)
                        errors.Enqueue($"{user}: {unknown.Message}"); // It may be in the store, or not.
                }
            }
            if (wasOut)
                await conference.JoinAsync(cancel: _over.Token);
            for (var bye = await conference.SayAsync($"{user} says bye", _over.Token); Volatile.Read(ref last) < bye; )
                await Task.Delay(10, _over.Token);
        }
        catch (Exception cause) when (cause is ClusterClientException or OperationCanceledException)
        {
            _findings.Enqueue($"{user} could not go on: {cause.Message}");
        }
    }
}
