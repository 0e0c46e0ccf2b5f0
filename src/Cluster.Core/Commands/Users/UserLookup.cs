using System.Collections.Concurrent;
using ActorCluster.Entities;
using ActorCluster.Rooms;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Commands;

/// <summary>Asks the application's <see cref="IUserDirectory"/>. Each call throws a retryable <see cref="HostException"/> if that fails.</summary>
internal sealed class UserLookup(IServiceProvider services, TimeSpan timeout, ILogger<IUserDirectory> log)
{
    private const int CallsAtOnce = 16;

    private readonly ApplicationCalls _calls = new(services, timeout);

    /// <summary>Whether the application has registered one.</summary>
    public bool IsUsed { get; } = ApplicationCalls.IsRegistered<IUserDirectory>(services);

    public static Rejection Unknown(string name) => new("UnknownUser", $"There is no user '{name}'.");

    /// <summary>The ids of those names that somebody has.</summary>
    public async Task<IReadOnlyDictionary<string, string>> ResolveAsync(Caller caller, IReadOnlyList<string> names)
    {
        var described = names.Count > 1 ? await DescribeAsync(caller, names).ConfigureAwait(false) : [];
        var ids = new ConcurrentDictionary<string, string>(StringComparer.Ordinal);
        foreach (var exact in described.Select(profile => profile.Id).Intersect(names))
            ids[exact] = exact;
        var limits = new ParallelOptions { MaxDegreeOfParallelism = CallsAtOnce };
        await Parallel
            .ForEachAsync(names.Except(ids.Keys), limits, async (name, _) =>
            {
                if (
                    await AskAsync((directory, cancel) => IdOfAsync(directory, caller, name, cancel))
                        .ConfigureAwait(false) is
                    { } id
                )
                    ids[name] = id;
            })
            .ConfigureAwait(false);
        return ids;
    }

    public Task<IReadOnlyList<UserProfile>> DescribeAsync(Caller caller, IReadOnlyList<string> ids) =>
        AskAsync((directory, cancel) => directory.DescribeAsync(caller.Principal!, ids, cancel).AsTask());

    public Task<IReadOnlyList<UserProfile>> SearchAsync(Caller caller, string text, int limit) =>
        AskAsync((directory, cancel) => directory.SearchAsync(caller.Principal!, text, limit, cancel).AsTask());

    private static async Task<string?> IdOfAsync(
        IUserDirectory directory,
        Caller caller,
        string name,
        CancellationToken cancel
    ) =>
        await directory.ResolveAsync(caller.Principal!, name.Trim(), cancel).ConfigureAwait(false) is { } id
            ? ChatNames.User(id)
            : null;

    private async Task<T> AskAsync<T>(Func<IUserDirectory, CancellationToken, Task<T>> ask)
    {
        try
        {
            return await _calls
                .RunAsync((scope, cancel) => ask(scope.GetRequiredService<IUserDirectory>(), cancel))
                .ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            if (_calls.IsTimeToReport())
                log.DirectoryFailed(cause);
            throw new HostException(HostFailure.Unavailable, "The user directory does not answer; ask again.");
        }
    }
}
