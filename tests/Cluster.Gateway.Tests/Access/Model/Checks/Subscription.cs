namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// An open stream, by any transport. It must bring each event once, in order and as the user may read it, and end with
/// the membership. Each step waits for that, so whatever comes in excess is found by a later step, and nothing waits
/// for an absence.
/// </summary>
/// <param name="call">What has opened it.</param>
/// <param name="via">Its connection.</param>
/// <param name="inbox">What it brings.</param>
/// <param name="after">Every event after this one must come.</param>
internal sealed class Subscription(Call call, ITransport via, Inbox inbox, long after)
{
    private readonly Dictionary<string, int> _typings = [];
    private readonly Dictionary<long, string> _drafts = [];
    private long _position = after;
    private long? _last;
    private long? _skippedTo;

    public string User => call.User;

    public RoomModel Room { get; } = call.Room!;

    /// <summary>Null if the user is no member, and must only be told so.</summary>
    public Stay? Stay { get; init; } = call.Room!.Stays.GetValueOrDefault(call.User);

    public ITransport Via => via;

    public Inbox Inbox => inbox;

    /// <summary>Where a race lets the stream begin earlier: the earliest.</summary>
    public long MayBeginAfter { get; init; } = after;

    public bool AwaitsRewind { get; set; }

    public string? AwaitedTypist { get; set; }

    /// <summary>It has brought an item, so the room knows of it.</summary>
    public bool HasBegun => _last is not null;

    /// <summary>The code with which it must end, whatever it has brought by then; <c>*</c> for any.</summary>
    public string? CutOff { get; set; }

    /// <summary>Events up to here were sent during an erasure, and may show what it had yet to remove.</summary>
    public long UncheckedUpTo { get; set; }

    public bool HasEnded { get; private set; }

    private string Where => $"stream of a {Room.Kind} by {via}";

    private string? EndCode => CutOff ?? Stay?.End?.Code;

    private Entry? Due =>
        CutOff is null
            ? Room.From(_position + 1).FirstOrDefault(entry => !(entry.Seq > Stay?.End?.Seq) && !MayBeCounted(entry))
            : null;

    private string? Awaited =>
        AwaitsRewind ? "rewind"
        : Due is { } due ? $"#{due.Seq} {due.Kind}"
        : EndCode is { } code ? $"left {code}"
        : Room.From(Stay?.From ?? 1).FirstOrDefault(IsBehind) is { } open ? $"the text so far of #{open.Seq}"
        : AwaitedTypist is null ? null
        : "typing";

    /// <summary>Waits for all that is due.</summary>
    public async Task CatchUpAsync(Findings findings, TypingCheck typing)
    {
        while (!HasEnded && !findings.HasDiverged)
        {
            var awaited = Awaited;
            if ((inbox.Take() ?? (awaited is null ? null : await inbox.NextAsync())) is { } signal)
                Check(signal, findings, typing);
            else if (awaited is null)
                return;
            else
                findings.Diverge(Violation.Missed, Where, $"{User} did not get {awaited}");
        }
    }

    /// <summary>For a stream that the client has ended: checks what has come, and requires nothing more.</summary>
    public void Finish(Findings findings, TypingCheck typing)
    {
        CutOff ??= "*";
        while (!HasEnded && inbox.Take() is { } signal)
            Check(signal, findings, typing);
        HasEnded = true;
    }

    private void Check(Signal signal, Findings findings, TypingCheck typing)
    {
        switch (signal.Name)
        {
            case "item":
                CheckItem(signal, findings);
                break;
            case "typing":
                var typist = (string)signal.Data["user"]!;
                if (typist == AwaitedTypist)
                    AwaitedTypist = null;
                _typings[typist] = _typings.GetValueOrDefault(typist) + 1;
                if (_typings[typist] > typing.Allowed(Room, typist, User))
                    findings.Add(Violation.Forbidden, Where, $"{User} sees {typist} typing");
                break;
            case "receipt":
                var (reader, read) = ((string)signal.Data["user"]!, (long)signal.Data["read"]!);
                if (Stay is null || !Room.Receipts.Any(given => given.User == reader && given.Read >= read))
                    findings.Add(Violation.Forbidden, Where, $"{User} got {signal}");
                break;
            case "grow":
                CheckGrowth(signal, findings);
                break;
            case "skip":
                _skippedTo = (long?)signal.Data["after"];
                break;
            case "ready":
                break;
            case "rewind":
                if (!AwaitsRewind && CutOff is null)
                    findings.Add(Violation.Differing, Where, $"{User} got {signal}");
                AwaitsRewind = false;
                break;
            case "left" or Signal.Closed:
                HasEnded = true;
                var isAsExpected =
                    EndCode == "*"
                    || (
                        signal.Name == "left"
                        && EndCode is not null
                        && Due is null
                        && ((string?)signal.Data["code"] ?? EndCode) == EndCode
                    );
                if (!isAsExpected)
                    findings.Diverge(
                        Violation.Missed,
                        Where,
                        $"{User} awaits {Due?.Kind ?? EndCode ?? "more"}, but got {signal}"
                    );
                break;
            default:
                findings.Add(Violation.Differing, Where, $"the model does not know {signal}");
                break;
        }
    }

    private bool IsBehind(Entry entry) =>
        entry is { Draft: not null, Pieces: > 0 } && _drafts.GetValueOrDefault(entry.Seq) != entry.Draft;

    private void CheckGrowth(Signal signal, Findings findings)
    {
        var of = (long)signal.Data["of"]!;
        var text = _drafts[of] =
            (signal.Data["replace"] is null ? _drafts.GetValueOrDefault(of) : "") + signal.Data["text"];
        var message = Room.Log.ElementAtOrDefault((int)of - 1);
        if (Stay is null || of < Stay.From || of > _position || _position >= Stay.End?.Seq)
            findings.Diverge(Violation.Forbidden, Where, $"{User} got {signal}");
        else if (
            message is { IsMessage: true }
            && !(message.Draft ?? message.Text).StartsWith(text, StringComparison.Ordinal)
        )
            findings.Add(Violation.Differing, Where, $"{User} has {text} of #{of}");
    }

    /// <summary>Such events come in a digest, which waits for a later item or for its time.</summary>
    private bool MayBeCounted(Entry entry) =>
        (entry.IsOfAudience && entry.User != User)
        || (entry.Kind == Entry.Unknown && Room is ConferenceModel { HadAudience: true });

    private void CheckItem(Signal signal, Findings findings)
    {
        var seq = (long)signal.Data["seq"]!;
        var from = (long?)signal.Data["from"] ?? seq;
        var isDigest = (string?)signal.Data["kind"] == "digest";
        var isReadable =
            Stay is not null
            && from >= Stay.From
            && (isDigest || seq > Room.ExpiredUpTo)
            && seq <= (Stay.End?.Seq ?? Room.Head);
        if (!isReadable || from <= (_last ?? MayBeginAfter))
        {
            findings.Diverge(Violation.Forbidden, Where, $"{User} got {(isReadable ? "again " : "")}{signal}");
            return;
        }

        if (from > (_last ?? _position) + 1)
        {
            if (from > Room.ExpiredUpTo + 1)
                findings.Diverge(Violation.Missed, Where, $"a gap before {signal}");
            else if (_skippedTo != from - 1)
                findings.Add(Violation.Missed, Where, $"a skip of what has expired before {signal}");
        }

        _last = seq;
        _position = Math.Max(_position, seq);
        var covered = Room.Log[(int)(from - 1)..(int)seq];
        if (isDigest ? !covered.TrueForAll(MayBeCounted) : covered[0].IsOfAudience && MayBeCounted(covered[0]))
            findings.Add(isDigest ? Violation.Missed : Violation.Forbidden, Where, $"{User} got {signal}");
        else if (seq > UncheckedUpTo && !isDigest)
            findings.Compare(
                Where,
                Room.Item(Room.Log[(int)seq - 1], Stay!.From),
                Observed.Item(Room.Label, signal.Data)
            );
    }
}
