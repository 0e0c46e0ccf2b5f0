namespace ActorCluster.Conferences;

/// <summary>Bytes of what conferences keep and say, by <c>conferences.proto</c>.</summary>
internal static class ConferenceWire
{
    public const string Scheduled = "conference.scheduled.v1";
    public const string Waits = "conference.waits.v1";
    public const string Did = "conference.did.v1";
    public const string Placed = "conference.placed.v1";

    public static Wire.Plan ToWire(ConferencePlan plan)
    {
        var wire = new Wire.Plan { Expected = plan.Expected, Media = (int)plan.Media, HasLobby = plan.HasLobby, PeopleMax = plan.PeopleMax };
        if (plan.Starts is { } starts) wire.StartsUnixMs = starts.ToUnixTimeMilliseconds();
        return wire;
    }

    public static ConferencePlan From(Wire.Plan wire) => new()
    {
        Starts = wire.HasStartsUnixMs ? DateTimeOffset.FromUnixTimeMilliseconds(wire.StartsUnixMs) : null,
        Expected = wire.Expected,
        Media = (MediaKinds)wire.Media,
        HasLobby = wire.HasLobby,
        PeopleMax = wire.PeopleMax,
    };

    public static Wire.Deed ToWire(ConferenceAct act, string whom, MediaKinds sends) => new() { Act = (int)act, Whom = whom, Sends = (int)sends };

    /// <exception cref="InvalidDataException">A later release wrote it.</exception>
    public static ConferenceAct ActOf(Wire.Deed deed) =>
        Enum.IsDefined((ConferenceAct)deed.Act) ? (ConferenceAct)deed.Act : throw new InvalidDataException($"A conference knows no act {deed.Act}; update this node.");

    public static Wire.Place ToWire(MediaPlace media) => new() { Node = media.Node, Life = media.Life, Reason = media.Reason };

    public static MediaPlace From(Wire.Place? wire) => wire is null || wire.Life == 0 && wire.Reason.Length == 0 ? MediaPlace.None : new MediaPlace(wire.Node, wire.Life, wire.Reason);

    public static Wire.State ToWire(ConferenceState state)
    {
        var wire = new Wire.State { MadeBy = state.MadeBy, Plan = ToWire(state.Plan), IsStarted = state.IsStarted, IsLocked = state.IsLocked, HasEnded = state.HasEnded, Media = ToWire(state.Media), IsPinned = state.IsPinned };
        foreach (var person in state.People)
        {
            wire.People.Add(new Wire.State.Types.Person
            {
                Name = person.Name,
                Standing = (int)person.Standing,
                Since = person.Since,
                IsHost = person.IsHost,
                IsMuted = person.IsMuted,
                HasHandUp = person.HasHandUp,
                Sends = (int)person.Sends,
                IsAttended = person.IsAttended,
                ReadsFrom = person.ReadsFrom,
            });
        }
        return wire;
    }

    public static ConferenceState From(Wire.State wire) => new(
        wire.MadeBy,
        From(wire.Plan),
        wire.IsStarted,
        wire.IsLocked,
        wire.HasEnded,
        [.. wire.People.Select(p =>
            new Person(p.Name, (PersonStanding)p.Standing, p.Since, p.IsHost, p.IsMuted, p.HasHandUp, (MediaKinds)p.Sends, p.IsAttended) { ReadsFrom = p.ReadsFrom })],
        From(wire.Media))
    { IsPinned = wire.IsPinned };
}
