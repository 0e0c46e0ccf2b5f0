using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Rooms;
using Akka.Hosting;

namespace ActorCluster.AI;

/// <summary>Adds assistants to a node (docs/assistants.md).</summary>
public static class AssistantExtensions
{
    /// <summary>
    /// Adds an assistant: a bot that answers with a language model when it is mentioned in a room or receives a direct
    /// message. Call it on every node.
    /// </summary>
    /// <param name="akka">The builder inside <c>AddAkka</c>, after <c>WithChatRooms</c>.</param>
    /// <param name="user">The assistant's user id. Make sure that no real user can sign in with it.</param>
    /// <param name="configure">Sets the assistant's options.</param>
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
        var all = Assistant.GetAll(akka);
        List<string> errors = [.. options.Validate()];
        if (!ChatNames.IsUser(user))
            errors.Add("give a user id of 1 to 64 characters.");
        else if (all.ContainsKey(user))
            errors.Add("another assistant already has that id.");
        if (errors.Count > 0)
            throw new ClusterStartException(string.Join('\n', errors.Select(error => $"Assistant '{user}': {error}")));

        all.Add(user, new Assistant(user, options));
        akka.WithBot(user);
        var node = CoreFeatures.Of(akka);
        node.State.Capabilities.Add(Assistant.CapabilityOf(user));
        node.Get<JobsFeature>().Parts.Add(all[user].Lane);

        // All assistants share one feed handler and one kind of job, so only the first one registers them.
        return all.Count > 1
            ? akka
            : akka.WithFeedHandler<QuestionFinder>("assistants").WithJob<AnswerJob>(AnswerJob.Kind);
    }
}
