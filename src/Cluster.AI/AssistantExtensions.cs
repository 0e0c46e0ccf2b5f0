using ActorCluster.Hosting;
using ActorCluster.Rooms;
using Akka.Hosting;

namespace ActorCluster.AI;

/// <summary>Adds assistants to a node (docs/assistants.md).</summary>
public static class AssistantExtensions
{
    /// <summary>Adds a user who answers when a room's member mentions them, or somebody writes to them. Call it on every node.</summary>
    /// <param name="akka">The builder inside <c>AddAkka</c>, after <c>WithChatRooms</c>.</param>
    /// <param name="user">The assistant's user id, with which nobody must be able to sign in.</param>
    /// <param name="configure">Sets its options.</param>
    /// <exception cref="ClusterStartException">The id or an option is invalid.</exception>
    public static AkkaConfigurationBuilder WithAssistant(
        this AkkaConfigurationBuilder akka,
        string user,
        Action<AssistantOptions>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(akka);
        ArgumentNullException.ThrowIfNull(user);
        var options = new AssistantOptions();
        configure?.Invoke(options);
        var all = Assistant.AllOf(akka);
        List<string> faults = [.. options.Faults()];
        if (!ChatNames.IsUser(user))
            faults.Add("give a user id of 1 to 64 characters.");
        else if (all.ContainsKey(user))
            faults.Add("there are two with that id.");
        if (faults.Count > 0)
            throw new ClusterStartException(string.Join('\n', faults.Select(fault => $"Assistant '{user}': {fault}")));

        all.Add(user, new Assistant(user, options));
        return all.Count > 1
            ? akka
            : akka.WithFeedHandler<QuestionFinder>("assistants").WithJob<AnswerJob>(AnswerJob.Kind);
    }
}
