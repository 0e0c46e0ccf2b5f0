using System.Security.Claims;
using ActorCluster.Commands;
using ActorCluster.Entities;

namespace ActorCluster.AI;

/// <summary>
/// Asks the application's user directory for the assistants' display names, by which they can then be mentioned.
/// Otherwise a name would count only once a client has been shown it.
/// </summary>
internal static class AssistantNames
{
    /// <summary>Returns false if a name is due, and the directory or the database has failed.</summary>
    public static async Task<bool> TryRefreshAsync(IEnumerable<Assistant> assistants, IChatHost host, UserLookup users)
    {
        var isComplete = true;
        foreach (var assistant in assistants.Where(assistant => users.IsUsed && assistant.TakeNameRefresh()))
            isComplete &= await TryAskAsync(assistant.User, new(host) { Users = users }).ConfigureAwait(false);
        return isComplete;
    }

    /// <summary>The directory answers only a signed-in caller, so the assistant asks for itself.</summary>
    private static async Task<bool> TryAskAsync(string user, CommandDispatcher dispatcher)
    {
        string[] claims = [ClaimTypes.NameIdentifier, ClaimTypes.Name, "sub"];
        var self = new ClaimsPrincipal(new ClaimsIdentity(claims.Select(type => new Claim(type, user)), "assistant"));
        try
        {
            var shown = await dispatcher
                .DispatchAsync(new Caller(user, self), new UsersRequest([user], Text: null, Limit: 0))
                .ConfigureAwait(false);
            return shown.Rejection is null;
        }
        catch (CallFailedException)
        {
            return false; // The lookup has logged the directory's exception.
        }
    }
}
