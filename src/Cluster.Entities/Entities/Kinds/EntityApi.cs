namespace ActorCluster.Entities;

/// <summary>
/// The checks of <see cref="IEntities{TState, TCommand, TEvent}"/>, which a node and the test kit make alike.
/// </summary>
internal static class EntityApi
{
    private const int FoundMax = 1_000;

    /// <exception cref="ArgumentException">The id is invalid.</exception>
    public static string KeyOf(EntityKind kind, string id)
    {
        EntityLimits.ValidateName(id, nameof(id));
        return kind.KeyOf(id);
    }

    /// <exception cref="ArgumentException">An argument is invalid, or the command cannot be serialized.</exception>
    public static NamedJson WriteCommand(EntityKind kind, object command, string? user, Guid? once)
    {
        ArgumentNullException.ThrowIfNull(command);
        if (user is not null)
            EntityLimits.ValidateName(user, nameof(user));
        if (once == Guid.Empty)
            throw new ArgumentException(
                "The empty Guid is not a valid idempotency key. Pass null for none.",
                nameof(once)
            );
        try
        {
            return kind.Commands.Write(command).Written;
        }
        catch (InvalidDataException cause)
        {
            throw new ArgumentException(cause.Message, nameof(command), cause);
        }
    }

    /// <exception cref="ArgumentException">An argument is invalid.</exception>
    /// <exception cref="InvalidOperationException">The kind has no keys.</exception>
    public static void ValidateLookUp(EntityKind kind, string key, string? after, int limit)
    {
        if (!kind.HasLookUps)
            throw new InvalidOperationException(
                $"The kind '{kind.Name}' has no keys. Give its rules a public method IEnumerable<string> KeysOf(state)."
            );
        if (EntityLimits.KeyError(key) is { } error)
            throw new ArgumentException(error, nameof(key));
        if (after is { Length: > 0 })
            EntityLimits.ValidateName(after, nameof(after));
        ArgumentOutOfRangeException.ThrowIfLessThan(limit, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, FoundMax);
    }

    /// <exception cref="EntityException">The result has an error.</exception>
    public static JsonResult Checked(string key, JsonResult result, Exception? cause = null) =>
        result.Error is null
            ? result
            : throw new EntityException(
                $"Entity {EntityKind.Describe(key)}: {result.Error}",
                mayHaveTakenEffect: false,
                isTransient: result.Error.EndsWith(JsonResult.AwaitsUpdate, StringComparison.Ordinal),
                cause
            );
}
