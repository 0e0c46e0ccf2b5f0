using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Commands;

/// <summary>
/// Calls the application's <see cref="IUserDirectory"/>. If the directory throws or times out, each method throws a
/// retryable <see cref="CallFailedException"/>.
/// </summary>
internal sealed class UserLookup(IServiceProvider services, TimeSpan timeout, ILogger<IUserDirectory> log)
{
    private const int ConcurrentCallsMax = 16;

    private readonly ApplicationCalls _calls = new(services, timeout);
    private readonly SharedProfiles _described = new(TimeProvider.System);
    private readonly SharedProfiles _shown = new(TimeProvider.System);

    /// <summary>The directory's <see cref="IUserDirectory.IsSameForAllCallers"/>; false until its first call.</summary>
    private volatile bool _isShared;

    /// <summary>Whether the application has registered a user directory.</summary>
    public bool IsUsed { get; } = ApplicationCalls.IsRegistered<IUserDirectory>(services);

    /// <summary>The directory's <see cref="IUserDirectory.HidesNobody"/>; false until its first call.</summary>
    public bool HidesNobody { get; private set; }

    public static Rejection Unknown(string name) => new("UnknownUser", $"There is no user '{name}'.");

    /// <summary>Returns the user id for each name. Names that match no user are left out.</summary>
    /// <param name="caller">The user who asks.</param>
    /// <param name="names">The names.</param>
    /// <param name="isOnlyShown">Whether nothing is done to these users, so that a recent answer is good enough.</param>
    public async Task<IReadOnlyDictionary<string, string>> ResolveAsync(
        Caller caller,
        IReadOnlyList<string> names,
        bool isOnlyShown = false
    )
    {
        // One batch call finds the names that are exact ids. The others are resolved one by one.
        var described =
            isOnlyShown && _isShared
                ? await _described.GetAsync(names, missing => DescribeAsync(caller, missing)).ConfigureAwait(false)
            : names.Count > 1 ? await DescribeAsync(caller, names).ConfigureAwait(false)
            : [];
        var exact = described.Select(profile => profile.Id).Intersect(names).ToDictionary(id => id);
        if (names.All(exact.ContainsKey))
            return exact;
        var ids = new ConcurrentDictionary<string, string>(exact);
        var limits = new ParallelOptions { MaxDegreeOfParallelism = ConcurrentCallsMax };
        await Parallel
            .ForEachAsync(names.Except(ids.Keys), limits, async (name, _) =>
            {
                var id = await CallDirectoryAsync(
                        (directory, cancel) => ResolveOneAsync(directory, caller, name, cancel)
                    )
                    .ConfigureAwait(false);
                if (id is not null)
                    ids[name] = id;
            })
            .ConfigureAwait(false);
        return ids;
    }

    public Task<IReadOnlyList<UserProfile>> DescribeAsync(Caller caller, IReadOnlyList<string> ids) =>
        CallDirectoryAsync((directory, cancel) => directory.DescribeAsync(caller.Principal!, ids, cancel).AsTask());

    /// <summary>Describes users and passes them to <paramref name="show"/>, unless another request just has.</summary>
    public Task<IReadOnlyList<UserProfile>> ShowAsync(
        Caller caller,
        IReadOnlyList<string> ids,
        Func<IReadOnlyList<UserProfile>, Task<IReadOnlyList<UserProfile>>> show
    )
    {
        return _isShared ? _shown.GetAsync(ids, LoadAsync) : LoadAsync(ids);

        async Task<IReadOnlyList<UserProfile>> LoadAsync(IReadOnlyList<string> some)
        {
            var described = await (
                _isShared ? _described.GetAsync(some, rest => DescribeAsync(caller, rest)) : DescribeAsync(caller, some)
            ).ConfigureAwait(false);
            return await show([.. described.IntersectBy(some, profile => profile.Id)]).ConfigureAwait(false);
        }
    }

    /// <summary>Stops reusing a user's profile.</summary>
    public void Forget(string user)
    {
        _described.Forget(user);
        _shown.Forget(user);
    }

    public Task<IReadOnlyList<UserProfile>> SearchAsync(Caller caller, string text, int limit) =>
        CallDirectoryAsync(
            (directory, cancel) => directory.SearchAsync(caller.Principal!, text, limit, cancel).AsTask()
        );

    private static async Task<string?> ResolveOneAsync(
        IUserDirectory directory,
        Caller caller,
        string name,
        CancellationToken cancel
    ) =>
        await directory.ResolveAsync(caller.Principal!, name.Trim(), cancel).ConfigureAwait(false) is { } id
            ? ChatNames.ValidateUser(id)
            : null;

    private async Task<T> CallDirectoryAsync<T>(Func<IUserDirectory, CancellationToken, Task<T>> ask)
    {
        try
        {
            return await _calls
                .RunAsync(
                    (scope, cancel) =>
                    {
                        var directory = scope.GetRequiredService<IUserDirectory>();
                        _isShared = directory.IsSameForAllCallers;
                        HidesNobody = directory.HidesNobody;
                        return ask(directory, cancel);
                    }
                )
                .ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            if (_calls.IsTimeToReport())
                log.DirectoryFailed(cause);
            throw new CallFailedException(CallFailure.Unavailable, "The user directory is unavailable; try again.");
        }
    }
}
