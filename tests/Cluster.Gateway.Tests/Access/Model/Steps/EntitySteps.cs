namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>The application's entities: their owners, keys and deletion, and the messages of their effects.</summary>
internal sealed class EntitySteps(Scene scene) : Steps(scene)
{
    /// <summary>The id of each note of this sequence, which is also its text.</summary>
    private readonly List<string> _written = [];

    public IEnumerable<Step> All =>
        [
            new(1, () =>
                CallAsync("", "say", AnyChat, new() { ["text"] = $"words {Dice.Marker()}", ["effect"] = true })
            ),
            new(2, ChangeAsync),
        ];

    /// <summary>Writes a new note, or gives an earlier one to another user or deletes it.</summary>
    private async Task ChangeAsync()
    {
        var isNew = _written.Count == 0 || Dice.Chance(50);
        var id = isNew ? Dice.Marker() : Dice.Of(_written);
        var exists = isNew || World.Profiles.Values.Any(profile => profile.Notes.Remove(id));
        var owner = isNew || Dice.Chance(60) ? Dice.Of(Accounts) : null;
        Scene.Findings.Trace.Add($"note {id} {(owner is null ? "is deleted" : $"belongs to {owner}")}");
        if (isNew)
            _written.Add(id);
        await (owner is null ? Scene.Node.Notes.DeleteAsync(id) : GiveAsync(id, owner, exists));
        foreach (var (user, profile) in World.Profiles)
            Scene.Findings.Compare("find", new Facts().Require(profile.Notes), await Scene.Node.Notes.FindAsync(user));
    }

    private async Task GiveAsync(string id, string owner, bool exists)
    {
        var outcome =
            _written.Count % 2 == 0
                ? await Notes.OutcomeOfAsync(Scene.Node, new() { Forward = new(id, owner) })
                : (await Scene.Node.Notes.SendAsync(id, new(id, owner))).Rejection ?? Outcome.Accepted;
        if (exists)
            World.Profiles[owner].Notes.Add(id);
        if (outcome != (exists ? Outcome.Accepted : "Deleted"))
            Scene.Findings.Diverge(Violation.Differing, "note", $"the outcome is '{outcome}'");
    }
}
