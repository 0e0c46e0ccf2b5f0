using ActorCluster.ChatRooms;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Registers the users who are programs (docs/assistants.md).</summary>
public static class BotExtensions
{
    /// <summary>
    /// Declares a user to be a bot. It joins a chat room when it is invited, never inherits a room, and is not notified
    /// of missed messages. Call it on every node.
    /// </summary>
    /// <remarks>
    /// A bot owns a room only if it calls
    /// <c>CreateAsync</c>, is appointed, or owned it before it was declared. Conferences treat a bot like any other
    /// user.
    /// </remarks>
    /// <param name="akka">The builder inside <c>AddAkka</c>, after <c>WithChatRooms</c>.</param>
    /// <param name="user">The bot's user id. Make sure that no person can sign in with it.</param>
    /// <exception cref="ClusterStartException">The id is invalid.</exception>
    public static AkkaConfigurationBuilder WithBot(this AkkaConfigurationBuilder akka, string user)
    {
        if (!ChatNames.IsUser(user))
            throw new ClusterStartException($"WithBot: the id is '{user}'; give a user id of 1 to 64 characters.");
        NodeModules.Of(akka).Get<RoomsFeature>().Journal.Bots.Add(user);
        return akka;
    }
}
