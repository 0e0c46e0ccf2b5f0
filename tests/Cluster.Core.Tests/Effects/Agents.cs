using System.Collections.Immutable;
using System.Text.Json;
using ActorCluster.Entities;
using ActorCluster.Jobs;

namespace ActorCluster.Tests.Effects;

public sealed record Agent(ImmutableList<string> Heard, string[] Keys, string? Owner);

/// <summary>
/// Records a text. Each of <c>Then</c> is an effect: a kind, "job" or "room", a name, a text, and optionally an owner.
/// </summary>
public sealed record Say(string Text, params string[] Then)
{
    public string[]? Keys { get; init; }

    public string? Owner { get; init; }

    public string? From { get; init; }
}

/// <summary>Entities that record what they hear, and have the effects that their commands name.</summary>
public class Agents : IEntityRules<Agent, Say, Say>
{
    /// <summary>The text for which the rules throw. Tests change it in place of a deployment.</summary>
    public string Poison { get; set; } = "poison";

    public int KeysVersion { get; init; } = 1;

    public Agent Initial => new([], [], null);

    public Decision<Say> Decide(Agent state, Say command, CommandContext context) =>
        command.Text switch
        {
            var text when text == Poison => throw new InvalidOperationException("poisoned"),
            "no" => Decision.Reject("No"),
            "nothing" => Decision.NoChange,
            "echo" => command with { Then = [$"agent {command.From} echo", $"agent {command.From} echo"] },
            _ => command,
        };

    public Agent Apply(Agent state, Say happened) =>
        new(
            happened.Text is "" or "echo" ? state.Heard : state.Heard.Add(happened.Text),
            happened.Keys ?? state.Keys,
            happened.Owner ?? state.Owner
        );

    public IEnumerable<Effect> EffectsOf(Agent state, Say happened, CommandContext context) =>
        happened
            .Then.Select(line => line.Split(' '))
            .Select(words =>
                words[0] switch
                {
                    "job" => Effect.Job(words[1], words[2]),
                    "data" => Effect.Post(words[1], "data", data: JsonElement.Parse(words[2])),
                    "room" => Effect.Post(words[1], words[2]),
                    var kind => Effect.Send(
                        kind,
                        words[1],
                        new Say(words[2]) { From = context.Id, Owner = words.ElementAtOrDefault(3) }
                    ),
                }
            );

    public IEnumerable<string> KeysOf(Agent state) =>
        state.Keys.Select(key => KeysVersion == 1 ? key : $"{key}{KeysVersion}");

    public string? OwnerOf(Agent state) => state.Owner;

    public Say? OnErasure(Agent state) => state.Heard.Contains("invoice") ? new("no") : new("", "agent heir farewell");
}

/// <summary>Agents that also record the outcomes of their effects.</summary>
public sealed class AskingAgents : Agents, IEntityRules<Agent, Say, Say>
{
    public Say? OnOutcome(EffectOutcome outcome)
    {
        var asked = (outcome.Effect.Command as Say)?.Text ?? outcome.Effect.Input ?? outcome.Effect.Text;
        if (asked == "riddle")
            throw new FormatException("puzzled");
        var events = string.Concat(outcome.Events.Select(happened => ((Say)happened).Text));
        return new($"{asked}:{outcome.Rejection}:{events}{outcome.Result}");
    }
}

public sealed class Shout : IJob
{
    public async Task<string> RunAsync(JobRun run, CancellationToken cancel)
    {
        if (run.Input == "hang")
            await Task.Delay(Timeout.Infinite, cancel);
        return run.Input == "fail"
            ? throw new InvalidOperationException("hoarse".PadRight(2_000, '!'))
            : run.Input.ToUpperInvariant();
    }
}

public sealed class Whisper : IJob
{
    public Task<string> RunAsync(JobRun run, CancellationToken stop) => Task.FromResult(run.Input);
}
