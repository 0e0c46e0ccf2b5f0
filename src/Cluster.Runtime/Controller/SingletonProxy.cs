using ActorCluster.Membership;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Controller;

/// <summary>
/// The local address of a singleton actor. It forwards messages to the singleton, or buffers them while the singleton
/// is not running. On the hosting node, it is also the singleton's parent.
/// </summary>
/// <remarks>
/// A message that reaches the singleton's previous node is buffered by the proxy there and forwarded to the new node,
/// so a graceful hand-over loses no message.
/// </remarks>
/// <param name="options">Validated options.</param>
/// <param name="findHolder">
/// Returns the singleton's current term (one run on one node) according to the database; null while there is none, or
/// its node is unreachable.
/// </param>
/// <param name="isLazy">Whether it looks for the singleton only from its first message on.</param>
internal sealed class SingletonProxy(
    SingletonActorOptions options,
    Func<SingletonProxy.Holder?> findHolder,
    bool isLazy
) : UntypedActor, IWithTimers
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly Queue<(object Message, IActorRef Sender)> _buffer = new();
    private Run? _run;
    private IActorRef? _child;
    private bool _hasStarted;
    private bool _isTerminating;
    private (long Token, IActorRef Actor, ActorSelection Proxy)? _remote;
    private bool _hasOverflowed;

    public ITimerScheduler Timers { get; set; } = null!; // Set by Akka.NET.

    protected override void PreStart()
    {
        if (!isLazy)
            StartPolling();
    }

    protected override void PostStop()
    {
        _run?.Ended.TrySetResult();
        while (_buffer.TryDequeue(out var lost))
            Context.System.DeadLetters.Tell(lost.Message, lost.Sender);
    }

    protected override void OnReceive(object message)
    {
        if (isLazy && !Timers.IsTimerActive(nameof(Poll)))
            StartPolling();
        switch (message)
        {
            case Run run:
                Start(run);
                break;
            case ActorIdentity { MessageId: Run started, Subject: not null } when ReferenceEquals(started, _run):
                _hasStarted = true;
                break;
            case Terminate when _child is not null && !_isTerminating:
                _isTerminating = true;
                if (_run!.Term.IsOver)
                    Context.Stop(_child);
                else
                    _child.Tell(options.TerminationMessage);
                break;
            case Terminated ended when ended.ActorRef.Equals(_child):
                _run!.Ended.TrySetResult();
                _run = null;
                _child = null;
                break;
            case Terminated ended when ended.ActorRef.Equals(_remote?.Actor):
                ForgetRemote();
                break;
            case Poll:
                CheckSingleton();
                break;
            case ActorIdentity { MessageId: long token, Subject: { } actor }
                when _child is null && _remote is null && findHolder()?.Token == token:
                _remote = (token, Context.Watch(actor), Context.ActorSelection(actor.Path.Parent));
                break;
            case IsEmpty:
                Sender.Tell(_buffer.Count == 0);
                break;
            case Terminate or Terminated or ActorIdentity:
                break; // These belong to an earlier term or lookup, and must not be forwarded.
            default:
                _buffer.Enqueue((message, Sender));
                break;
        }
        Deliver();
    }

    private static string NameOf(long token) => $"term-{token}";

    private void StartPolling() => Timers.StartPeriodicTimer(nameof(Poll), new Poll(), PollInterval);

    /// <summary>
    /// Starts the singleton on this node. Messages stay buffered until it has replied to <see cref="Identify"/>,
    /// because they would be lost with an actor whose constructor throws.
    /// </summary>
    private void Start(Run run)
    {
        try
        {
            _child = Context.Watch(Context.ActorOf(run.Props, NameOf(run.Term.Token)));
        }
        catch (Exception cause)
        {
            run.Ended.TrySetException(cause);
            return;
        }
        _run = run;
        _hasStarted = false;
        _isTerminating = false;
        _child.Tell(new Identify(run));
        ForgetRemote();
    }

    /// <summary>
    /// Stops a local singleton whose term is over. Without a local one, looks up the singleton on the node that holds
    /// the term.
    /// </summary>
    private void CheckSingleton()
    {
        if (_child is not null)
        {
            if (_run!.Term.IsOver)
                Context.Stop(_child); // Skips its mailbox, because another node may run the next term.
            return;
        }
        var current = findHolder();
        if (_remote?.Token != current?.Token)
            ForgetRemote();
        if (_remote is null && current is not null)
            Context
                .ActorSelection($"{current.Address}{Self.Path.ToStringWithoutAddress()}/{NameOf(current.Token)}")
                .Tell(new Identify(current.Token));
    }

    private void ForgetRemote()
    {
        if (_remote is { } remote)
            Context.Unwatch(remote.Actor);
        _remote = null;
    }

    /// <summary>Returns where messages go now; null while they must be buffered.</summary>
    private ICanTell? CurrentTarget()
    {
        if (_child is null)
            return _remote?.Proxy;
        var acceptsMessages = _hasStarted && !_isTerminating && !_run!.Term.IsOver;
        return acceptsMessages ? _child : null;
    }

    private void Deliver()
    {
        if (_buffer.Count == 0)
            return;
        if (CurrentTarget() is { } target)
        {
            while (_buffer.TryDequeue(out var next))
                target.Tell(next.Message, next.Sender);
            _hasOverflowed = false;
        }
        else if (_buffer.Count > options.BufferSize)
        {
            var (oldest, sender) = _buffer.Dequeue();
            Context.System.DeadLetters.Tell(new DeadLetter(oldest, sender, Self), sender);
            if (!_hasOverflowed)
                Context
                    .GetLogger()
                    .Warning(
                        "The singleton is not running and {0} messages are waiting for it; the oldest are dropped.",
                        options.BufferSize
                    );
            _hasOverflowed = true;
        }
    }

    /// <summary>The fencing token of the current term, and the address of the actor system that holds it.</summary>
    internal sealed record Holder(long Token, string Address)
    {
        /// <summary>Returns null for a row without a term, or whose node is unreachable.</summary>
        public static Holder? Of(ControllerRow? row, NodeState node) =>
            row is not null && node.Snapshot.Find(row.IncarnationId) is { } host && node.CanReach(host)
                ? new(row.Token, host.Address)
                : null;
    }

    /// <summary>Starts the actor here. <paramref name="Ended"/> completes when it has stopped.</summary>
    internal sealed record Run(ControllerTerm Term, Props Props, TaskCompletionSource Ended)
        : INoSerializationVerificationNeeded;

    /// <summary>Stops the singleton on this node.</summary>
    internal sealed record Terminate : INoSerializationVerificationNeeded, IDeadLetterSuppression;

    /// <summary>Asks whether the buffer is empty. The reply is a <see cref="bool"/>.</summary>
    internal sealed record IsEmpty : INoSerializationVerificationNeeded, IDeadLetterSuppression;

    private sealed record Poll : INoSerializationVerificationNeeded, IDeadLetterSuppression;
}
