using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>Converts effects and outcomes to and from their stored forms. Thread-safe.</summary>
/// <param name="kinds">Returns this node's kinds.</param>
/// <param name="json">The serializer options for the commands of a kind that this node lacks.</param>
internal sealed class EffectCodec(Func<KindNames> kinds, JsonSerializerOptions json)
{
    private readonly ConcurrentDictionary<Type, JsonCodec> _foreignCommands = new();

    /// <summary>Appends the stored forms of effects to those that the same command has already.</summary>
    /// <exception cref="InvalidDataException">There are too many effects, or a command cannot be stored.</exception>
    public void Write(IEnumerable<Effect> effects, string? outcomeBuild, List<NewEffect> into)
    {
        foreach (var given in effects)
        {
            var effect = kinds().Resolve(given ?? throw new InvalidDataException("An effect is null."));
            if (into.Count == EntityLimits.EffectsPerCommandMax)
                throw new InvalidDataException(
                    $"There are more than {EntityLimits.EffectsPerCommandMax} effects at once, which is the limit."
                );
            var body = new EffectBody
            {
                Command = effect.Command is { } command
                    ? CommandsOf(effect.NormalKind!, command).Write(command).Written
                    : null,
                CommandType =
                    effect.Command is not null && kinds().Find(effect.NormalKind!) is null
                        ? $"{effect.Command.GetType()}"
                        : null,
                Kind = effect.Kind == effect.NormalKind ? null : effect.Kind,
                Room = effect.Room,
                User = effect.User,
                Text = effect.Input ?? effect.Text,
                Type = effect.Type.Length > 0 ? effect.Type : null,
                Data = effect.Data,
                OutcomeBuild = outcomeBuild,
            };
            into.Add(new NewEffect(EffectAddress.ReceiverOf(effect), body));
        }
    }

    /// <exception cref="InvalidDataException">This node cannot read the receiver's command.</exception>
    public Effect Read(string receiver, EffectBody body)
    {
        var name = EffectAddress.NameOf(receiver);
        return EffectAddress.GroupOf(receiver) switch
        {
            EffectAddress.Jobs => Effect.Job(body.Kind ?? name, body.Text!),
            EffectAddress.Rooms => Effect.Post(body.Room!, body.Text!, body.Type ?? "", body.Data),
            var kind => Effect.Send(body.Kind ?? kind, name, ReadCommand(kind, body), body.User),
        };
    }

    /// <exception cref="InvalidDataException">This node cannot read the receiver's command or events.</exception>
    public EffectOutcome Read(string receiver, EffectBody body, StoredOutcome outcome)
    {
        var kind = EffectAddress.GroupOf(receiver);
        return new(
            outcome == StoredOutcome.Skipped ? ReadSkipped(receiver, body) : Read(receiver, body),
            outcome.Rejection
        )
        {
            Events = [.. outcome.Events?.Select(stored => Require(kind).ReadEventStrictly(stored)) ?? []],
            Result = outcome.Result ?? "",
        };
    }

    /// <summary>
    /// An operator may have skipped the effect because nobody can read its command. Its sender still learns of that,
    /// with the command as JSON.
    /// </summary>
    private Effect ReadSkipped(string receiver, EffectBody body)
    {
        var kind = EffectAddress.GroupOf(receiver);
        try
        {
            return Read(receiver, body);
        }
        catch (InvalidDataException)
        {
            return Effect.Send(
                body.Kind ?? kind,
                EffectAddress.NameOf(receiver),
                JsonElement.Parse(body.Command!.Value.Json, JsonRow.ReadOptions),
                body.User
            );
        }
    }

    private object ReadCommand(string kind, EffectBody body)
    {
        var commands = Require(kind).Commands;
        var command = body.CommandFor(commands);
        commands.RequireUnchanged(command);
        return commands.Read(command)
            ?? throw new InvalidDataException($"The kind '{kind}' has no command '{command.Name}'.");
    }

    private EntityKind Require(string kind) =>
        kinds().Find(kind)
        ?? throw new InvalidDataException(
            $"The sender's node lacks the kind '{kind}', and cannot read the outcome. Call WithEntities for it there."
        );

    private JsonCodec CommandsOf(string kind, object command) =>
        kinds().Find(kind)?.Commands ?? _foreignCommands.GetOrAdd(command.GetType(), ForeignCodec);

    private JsonCodec ForeignCodec(Type command)
    {
        var bases = BasesOf(command).Concat(command.GetInterfaces()).Where(type => ListedBy(type).Count > 0).ToList();
        var listings = (
            from type in bases
            from listed in ListedBy(type)
            where listed.DerivedType == command
            group type by listed.TypeDiscriminator
        ).ToList();
        if (listings.Count > 1)
            throw new InvalidDataException(
                $"The command {command.Name} has several names in JsonDerivedType attributes, and this node lacks the "
                    + "receiver's kind. Call WithEntities for that kind here too."
            );
        var listing = listings.FirstOrDefault()?.First() ?? bases.FirstOrDefault();
        try
        {
            return new JsonCodec(listing ?? command, json, "command");
        }
        catch (Exception cause) when (cause is InvalidOperationException or NotSupportedException)
        {
            throw new InvalidDataException(cause.Message, cause);
        }
    }

    private IList<JsonDerivedType> ListedBy(Type type) =>
        (json.TryGetTypeInfo(type, out var info) ? info.PolymorphismOptions?.DerivedTypes : null) ?? [];

    private static IEnumerable<Type> BasesOf(Type? type) => type is null ? [] : BasesOf(type.BaseType).Append(type);
}
