using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Entities;

/// <summary>
/// A kind of entity as the gateway uses it for clients, without knowing its state, command and event types.
/// Thread-safe.
/// </summary>
internal interface IClientKind
{
    /// <summary>
    /// The type of the policy service that the application must register to open this kind to clients.
    /// </summary>
    Type PolicyType { get; }

    /// <summary>
    /// Parses a client's command, and serializes it again with the application's settings. Returns null if no command
    /// has that name.
    /// </summary>
    /// <exception cref="JsonException">
    /// The data does not fit the command. The message may be shown to the client.
    /// </exception>
    (NamedJson Written, object Command)? ReadCommand(NamedJson sent);

    /// <summary>Converts a stored event to its current name and properties.</summary>
    /// <exception cref="InvalidDataException">The event cannot be read.</exception>
    NamedJson UpgradeEvent(NamedJson stored);

    ValueTask<bool> MaySendAsync(
        IServiceProvider scope,
        ClaimsPrincipal user,
        string id,
        object command,
        CancellationToken cancel
    );

    ValueTask<bool> MayWatchAsync(IServiceProvider scope, ClaimsPrincipal user, string id, CancellationToken cancel);
}

/// <inheritdoc />
internal sealed class ClientKind<TState, TCommand, TEvent>(
    EntityKind<TState, TCommand, TEvent> kind,
    JsonSerializerOptions json
) : IClientKind
    where TState : notnull
    where TCommand : class
    where TEvent : class
{
    private readonly JsonCodec<TCommand> _commands = new(Strict(json), "command");

    public Type PolicyType => typeof(IEntityPolicy<TState, TCommand, TEvent>);

    public (NamedJson Written, object Command)? ReadCommand(NamedJson sent)
    {
        try
        {
            return _commands.Read(sent) is { } command ? kind.Commands.Write(command) : null;
        }
        catch (InvalidDataException cause)
        {
            throw cause.InnerException switch
            {
                null => new JsonException(cause.Message, cause),
                JsonException invalid => invalid,
                // The serializer reports a missing "$type" with an inner exception that no code has thrown.
                NotSupportedException { InnerException.StackTrace: null } own => new JsonException(own.Message, cause),
                // The text of an exception from the application's constructors or converters is not meant for clients.
                _ => new JsonException("One of its values is not accepted.", cause),
            };
        }
    }

    public NamedJson UpgradeEvent(NamedJson stored) => kind.Events.WriteUnverified(kind.ReadEvent(stored));

    public ValueTask<bool> MaySendAsync(
        IServiceProvider scope,
        ClaimsPrincipal user,
        string id,
        object command,
        CancellationToken cancel
    ) => PolicyOf(scope).MaySendAsync(user, id, (TCommand)command, cancel);

    public ValueTask<bool> MayWatchAsync(
        IServiceProvider scope,
        ClaimsPrincipal user,
        string id,
        CancellationToken cancel
    ) => PolicyOf(scope).MayWatchAsync(user, id, cancel);

    private static IEntityPolicy<TState, TCommand, TEvent> PolicyOf(IServiceProvider scope) =>
        scope.GetRequiredService<IEntityPolicy<TState, TCommand, TEvent>>();

    /// <summary>
    /// Returns options that reject JSON which lacks a value for a non-nullable constructor parameter. The application's
    /// rules rely on their nullability annotations, which a client's command could otherwise violate.
    /// </summary>
    private static JsonSerializerOptions Strict(JsonSerializerOptions json)
    {
        var strict = new JsonSerializerOptions(json)
        {
            AllowOutOfOrderMetadataProperties = true,
            RespectNullableAnnotations = true,
            RespectRequiredConstructorParameters = true,
            TypeInfoResolver = json.TypeInfoResolver!.WithAddedModifier(SetRequired),
        };
        strict.MakeReadOnly();
        return strict;
    }

    private static void SetRequired(JsonTypeInfo type)
    {
        var ofStruct = SkippedConstructor.Of(type);
        foreach (var property in type.Properties)
        {
            if (property is { Get: null, Set: null })
                property.IsRequired = false;
            else if (property.AssociatedParameter is { IsNullable: true, IsMemberInitializer: false })
                property.IsRequired =
                    property.AttributeProvider?.IsDefined(typeof(JsonRequiredAttribute), true) == true;
            else if (ofStruct?.Needs(property) == true)
                property.IsRequired = true;
        }
    }
}
