using ActorCluster.Controller;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Controllers;

/// <summary>A singleton actor's address on one node: forwards messages to it, or buffers them. On its host it is also its parent.</summary>
/// <remarks>A message that reaches a former host is buffered and forwarded there, so a graceful hand-over loses none.</remarks>
/// <param name="options">Already checked.</param>
/// <param name="holder">The current term by the database; null while there is none, or its node is not heard.</param>
internal sealed class SingletonProxy(SingletonActorOptions options, Func<SingletonProxy.Holder?> holder)
    : UntypedActor,
        IWithTimers
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(100);

    private readonly Queue<(object Message, IActorRef Sender)> _buffer = new();
    private Run? _run;
    private IActorRef? _child;
    private bool _hasStarted;
    private bool _isTerminating;
    private (long Token, IActorRef Actor, ActorSelection Proxy)? _remote;
    private bool _hasOverflowed;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Look), new Look(), LookEvery);

    protected override void PostStop()
    {
        _run?.Ended.TrySetResult();
        while (_buffer.TryDequeue(out var lost))
            Context.System.DeadLetters.Tell(lost.Message, lost.Sender);
    }

    protected override void OnReceive(object message)
    {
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
                Forget();
                break;
            case Look:
                LookForIt();
                break;
            case ActorIdentity { MessageId: long token, Subject: { } actor }
                when _child is null && _remote is null && holder()?.Token == token:
                _remote = (token, Context.Watch(actor), Context.ActorSelection(actor.Path.Parent));
                break;
            case IsEmpty:
                Sender.Tell(_buffer.Count == 0);
                break;
            case Terminate or Terminated or ActorIdentity:
                break; // Outdated.
            default:
                _buffer.Enqueue((message, Sender));
                break;
        }
        Deliver();
    }

    private static string NameOf(long token) => $"term-{token}";

    /// <summary>The buffer is kept until the actor has answered: one whose constructor throws would take it along.</summary>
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
        Forget();
    }

    private void LookForIt()
    {
        if (_child is not null)
        {
            if (_run!.Term.IsOver)
                Context.Stop(_child); // Its mailbox is not worked off: another node may run the next term.
            return;
        }
        var current = holder();
        if (_remote?.Token != current?.Token)
            Forget();
        if (_remote is null && current is not null)
            Context
                .ActorSelection($"{current.Address}{Self.Path.ToStringWithoutAddress()}/{NameOf(current.Token)}")
                .Tell(new Identify(current.Token));
    }

    private void Forget()
    {
        if (_remote is { } remote)
            Context.Unwatch(remote.Actor);
        _remote = null;
    }

    private void Deliver()
    {
        if (_buffer.Count == 0)
            return;
        ICanTell? target =
            _child is null ? _remote?.Proxy
            : !_hasStarted || _isTerminating || _run!.Term.IsOver ? null
            : _child;
        if (target is not null)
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
                        "The singleton runs nowhere and {0} messages wait for it; the oldest are dropped.",
                        options.BufferSize
                    );
            _hasOverflowed = true;
        }
    }

    /// <summary>A term, and the address of the actor system that holds it.</summary>
    internal sealed record Holder(long Token, string Address);

    /// <summary>Starts the actor here. <paramref name="Ended"/> completes when it has stopped.</summary>
    internal sealed record Run(ControllerTerm Term, Props Props, TaskCompletionSource Ended)
        : INoSerializationVerificationNeeded;

    internal sealed record Terminate : INoSerializationVerificationNeeded, IDeadLetterSuppression;

    /// <summary>Answered with whether all messages have been passed on.</summary>
    internal sealed record IsEmpty : INoSerializationVerificationNeeded, IDeadLetterSuppression;

    private sealed record Look : INoSerializationVerificationNeeded, IDeadLetterSuppression;
}
