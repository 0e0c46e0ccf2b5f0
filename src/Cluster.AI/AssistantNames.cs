using System.Security.Claims;
using ActorCluster.Commands;
using ActorCluster.Entities;

namespace ActorCluster.AI;

/// <summary>
/// Asks the application's user directory for display names: those of the authors in a prompt, and the assistants' own.
/// Otherwise an assistant could be mentioned by its name only once a client has been shown it.
/// </summary>
internal static class AssistantNames
{
    /// <summary>Returns false if a name is due, and the directory or the database has failed.</summary>
    public static async Task<bool> TryRefreshAsync(IEnumerable<Assistant> assistants, IChatHost host, UserLookup users)
    {
        var isComplete = true;
        foreach (var assistant in assistants.Where(assistant => users.IsUsed && assistant.TakeNameRefresh()))
            isComplete &=
                await AskAsync(assistant.User, [assistant.User], host, users).ConfigureAwait(false) is not null;
        return isComplete;
    }

    /// <summary>
    /// Returns the display names of some users, by their ids; null if the directory or the database has failed. The
    /// directory answers only a signed-in caller, so the assistant asks as itself.
    /// </summary>
    public static async Task<Dictionary<string, string>?> AskAsync(
        string assistant,
        IEnumerable<string> ids,
        IChatHost host,
        UserLookup users
    )
    {
        string[] claims = [ClaimTypes.NameIdentifier, ClaimTypes.Name, "sub"];
        var self = new ClaimsPrincipal(
            new ClaimsIdentity(claims.Select(type => new Claim(type, assistant)), "assistant")
        );
        var request = new UsersRequest(
            [.. ids.Where(id => id.Length > 0).Distinct().Take(UsersRequest.IdsMax)],
            Text: null,
            Limit: 0
        );
        try
        {
            var (shown, rejection) = await new CommandDispatcher(host) { Users = users.IsUsed ? users : null }
                .DispatchAsync(new Caller(assistant, self), request)
                .ConfigureAwait(false);
            return rejection is not null
                ? null
                : shown
                    .Where(profile => profile.DisplayName.Length > 0 && profile.DisplayName != profile.Id)
                    .DistinctBy(profile => profile.Id)
                    .ToDictionary(profile => profile.Id, profile => profile.DisplayName);
        }
        catch (CallFailedException)
        {
            return null; // The lookup has logged the directory's exception.
        }
    }
}
