using System.Collections.Immutable;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Commands;

/// <summary>Receives the ids of users whose profiles have changed, and passes them to this node's transports.</summary>
/// <remarks>
/// It batches the ids for a second, so that a user who changes their name in a loop cannot keep all clients reloading.
/// </remarks>
internal sealed class ProfileNotifier(ImmutableArray<IClientTransport> transports) : UntypedActor, IWithTimers
{
    public const string Name = "actorcluster-profiles";

    private static readonly TimeSpan s_batchDelay = TimeSpan.FromSeconds(1);

    private readonly HashSet<string> _changed = new(StringComparer.Ordinal);

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case string user:
                if (_changed.Count == 0)
                    Timers.StartSingleTimer(nameof(Flush), new Flush(), s_batchDelay);
                _changed.Add(user);
                break;
            case Flush:
                foreach (var transport in transports)
                    transport.ProfilesChanged(_changed);
                _changed.Clear();
                break;
        }
    }

    private sealed record Flush : INoSerializationVerificationNeeded, IDeadLetterSuppression;
}
