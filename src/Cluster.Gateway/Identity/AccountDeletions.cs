using ActorCluster.Admin;
using ActorCluster.Background;
using ActorCluster.UserData;
using ActorCluster.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway;

/// <summary>Erases the users whose accounts were deleted.</summary>
/// <remarks>
/// The accounts may be in another database, so there is no common transaction. The intent is stored first, and acted
/// on once the account is gone. A crash then leaves no messages behind, and a failed deletion erases none.
/// </remarks>
internal sealed class AccountDeletions(
    IAccounts accounts,
    AccountEventTable events,
    UserDataClient data,
    ILogger<ClusterGateway> log
)
{
    /// <summary>The time in which all nodes close the user's connections. A later message would be kept.</summary>
    private static readonly TimeSpan s_closingTime = TimeSpan.FromSeconds(2);

    public async Task<IdentityResult> DeleteAsync(string user, Func<Task<IdentityResult>> delete)
    {
        // An account's absence proves its deletion only if the same query has found it before.
        var wasFound = await accounts.FindAsync(user).ConfigureAwait(false) is not null;
        if (wasFound)
            await events.AddAsync(AccountEventTable.Deleting, [user], TimeSpan.FromHours(1)).ConfigureAwait(false);
        var result = await delete().ConfigureAwait(false);
        if (result.Succeeded && !wasFound)
            log.DeletionUnconfirmed(user);
        return result;
    }

    public async Task<NextStep> ContinueAsync(CancellationToken stop)
    {
        var begun = await events.SampleAsync(AccountEventTable.Deleting).ConfigureAwait(false);
        var deleted = await events.SampleAsync(AccountEventTable.Deleted).ConfigureAwait(false);
        await Task.WhenAll(
                EachItem.RunAsync(begun, intent => ConfirmAsync(intent.User, intent.IsOver), stop),
                EachItem.RunAsync(deleted.Where(one => one.IsOver), one => EraseAsync(one.User), stop)
            )
            .ConfigureAwait(false);
        return NextStep.AfterPeriod;
    }

    private async Task ConfirmAsync(string user, bool isOver)
    {
        var isGone = await accounts.FindAsync(user).ConfigureAwait(false) is null;
        if (isGone)
            await events.AddAsync(AccountEventTable.Deleted, [user], s_closingTime).ConfigureAwait(false);
        if (isGone || isOver)
            await events.RemoveAsync(AccountEventTable.Deleting, user).ConfigureAwait(false);
    }

    private async Task EraseAsync(string user)
    {
        try
        {
            await data.RequestErasureAsync(user).ConfigureAwait(false);
        }
        catch (UnknownUserException)
        {
            // The user has never used the chat.
        }
        await events.RemoveAsync(AccountEventTable.Deleted, user).ConfigureAwait(false);
    }
}
