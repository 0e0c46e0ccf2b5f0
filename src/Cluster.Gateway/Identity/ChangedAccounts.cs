using System.Threading.Channels;
using ActorCluster.Background;
using ActorCluster.ChatRooms;
using ActorCluster.Sessions;
using ActorCluster.UserData;

namespace ActorCluster.Gateway;

/// <summary>Announces this node's changes of accounts to all nodes.</summary>
/// <remarks>
/// It writes in the background, because the application may change an account before the node has started, or in a
/// transaction that holds SQLite's lock. <see cref="SignInWatch"/> finds a lost change in its sweep.
/// </remarks>
internal sealed class ChangedAccounts(AccountEventTable events, IClientSessions clients)
{
    private const int BatchMax = 1_000;

    private readonly Channel<string> _users = Channel.CreateBounded<string>(100 * BatchMax);
    private readonly HashSet<string> _batch = [];

    /// <summary>Thread-safe.</summary>
    public void Add(string user) => _users.Writer.TryWrite(user);

    public async Task<NextStep> AnnounceAsync(CancellationToken stop)
    {
        while (_batch.Count < BatchMax && _users.Reader.TryRead(out var user))
            _batch.Add(user);
        if (_batch.Count == 0)
            return NextStep.AfterPeriod;
        await events.AddAsync(AccountEventTable.Changed, _batch, TimeSpan.FromHours(1)).ConfigureAwait(false);
        foreach (var user in _batch.Where(ChatNames.IsUser))
            clients.NotifyProfileChanged(user);
        _batch.Clear();
        return NextStep.SoonIf(_users.Reader.Count > 0);
    }
}
