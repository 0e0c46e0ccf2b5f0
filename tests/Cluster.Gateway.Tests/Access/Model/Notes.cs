using ActorCluster.Entities;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>The state, command and event of <see cref="Notes"/>.</summary>
internal sealed record Note(string Text = "", string? Owner = null, string? PostIn = null, string? Outcome = null)
{
    /// <summary>A command for the note whose id is that command's text.</summary>
    public Note? Forward { get; init; }
}

/// <summary>Entities that a user owns, or that cause one effect and record its outcome.</summary>
internal sealed class Notes : IEntityRules<Note, Note, Note>
{
    public Note Initial => new();

    /// <summary>Gives a new note a command that causes an effect, and returns the code of its outcome.</summary>
    public static async Task<string> OutcomeOfAsync(ModelNode node, Note command)
    {
        var id = $"{Guid.NewGuid()}";
        using var limit = new CancellationTokenSource(ModelRun.Patience);
        await node.Notes.SendAsync(id, command);
        return (await node.Notes.ListenAsync(id, after: 1, limit.Token).FirstAsync()).Event.Outcome!;
    }

    public Decision<Note> Decide(Note state, Note command, CommandContext context) => command;

    public Note Apply(Note state, Note happened) => happened;

    public IEnumerable<Effect> EffectsOf(Note state, Note happened, CommandContext context) =>
        happened switch
        {
            { PostIn: { } room } => [Effect.Post(room, happened.Text)],
            { Forward: { } next } => [Effect.Send("note", next.Text, next)],
            _ => [],
        };

    public Note? OnOutcome(EffectOutcome outcome) => new(Outcome: outcome.Rejection ?? Outcome.Accepted);

    public IEnumerable<string> KeysOf(Note state) => state.Owner is { } owner ? [owner] : [];

    public string? OwnerOf(Note state) => state.Owner;
}
