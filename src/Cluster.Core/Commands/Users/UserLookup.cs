using ActorCluster.Rooms;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Commands;

/// <summary>Asks the application's <see cref="IUserDirectory"/>. Each call throws a retryable <see cref="HostException"/> if that fails.</summary>
internal sealed class UserLookup(IServiceProvider services, TimeSpan timeout, ILogger<IUserDirectory> log)
{
    private readonly ApplicationCalls _calls = new(services, timeout);

    /// <summary>Whether the application has registered one.</summary>
    public bool IsUsed { get; } = services.GetService<IServiceProviderIsService>()?.IsService(typeof(IUserDirectory)) == true;

    public static Rejection Unknown(string name) => new("UnknownUser", $"There is no user '{name}'.");

    /// <summary>The ids of those names that somebody has.</summary>
    public Task<Dictionary<string, string>> ResolveAsync(Caller caller, IReadOnlyList<string> names) => AskAsync(async (directory, cancel) =>
    {
        var described = names.Count > 1 ? await directory.DescribeAsync(caller.Principal!, names, cancel).ConfigureAwait(false) : [];
        var exact = described.Select(profile => profile.Id).ToHashSet(StringComparer.Ordinal);
        var ids = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var name in names)
        {
            cancel.ThrowIfCancellationRequested();
            var id = exact.Contains(name) ? name : await directory.ResolveAsync(caller.Principal!, name.Trim(), cancel).ConfigureAwait(false);
            if (id is not null) ids[name] = ChatNames.User(id);
        }
        return ids;
    });

    public Task<IReadOnlyList<UserProfile>> DescribeAsync(Caller caller, IReadOnlyList<string> ids) =>
        AskAsync((directory, cancel) => directory.DescribeAsync(caller.Principal!, ids, cancel).AsTask());

    public Task<IReadOnlyList<UserProfile>> SearchAsync(Caller caller, string text, int limit) =>
        AskAsync((directory, cancel) => directory.SearchAsync(caller.Principal!, text, limit, cancel).AsTask());

    private async Task<T> AskAsync<T>(Func<IUserDirectory, CancellationToken, Task<T>> ask)
    {
        try
        {
            return await _calls.RunAsync((scope, cancel) => ask(scope.GetRequiredService<IUserDirectory>(), cancel)).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            if (_calls.IsTimeToReport()) log.DirectoryFailed(cause);
            throw new HostException(HostFailure.Unavailable, "The user directory does not answer; ask again.");
        }
    }
}
