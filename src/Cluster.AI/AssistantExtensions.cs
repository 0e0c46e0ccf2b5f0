using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using Akka.Hosting;

namespace ActorCluster.AI;

/// <summary>Adds assistants to a node (docs/assistants.md).</summary>
public static class AssistantExtensions
{
    /// <summary>
    /// Adds an assistant: a bot that answers with a language model when it is mentioned in a room or receives a direct
    /// message. Call it on every node.
    /// </summary>
    /// <remarks>
    /// <para>
    /// An assistant exists from the start of the first node that has it until a week after the last one stops. In that
    /// time, its questions wait for a node that has it and runs jobs. The node needs <c>AddClusterGateway</c> or
    /// <c>AddClusterServices</c>.
    /// </para>
    /// <para>
    /// A message is answered only once. An edit may add the mention for up to an hour. A reply to one of the
    /// assistant's messages is not answered if it mentions only other members, or follows one who mentioned its author.
    /// </para>
    /// <para>
    /// Questions are answered in parallel, and users and assistants take turns. Long jobs of other kinds can leave an
    /// assistant one slot on a node. While a room is unavailable, each attempt waits for up to
    /// <c>Cluster:Jobs:Timeout</c>. If a node fails and no other takes its job over within 30 s, the answer ends as
    /// interrupted.
    /// </para>
    /// </remarks>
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
        var node = NodeModules.Of(akka);
        node.State.Capabilities.Add(Assistant.CapabilityOf(user));
        node.Get<JobsFeature>().Parts.Add(all[user].Lane);

        // All assistants share one feed handler and one kind of job, so only the first one registers them.
        if (all.Count > 1)
            return akka;

        // A user waits for an answer, so one that comes hours later is of no use.
        return akka.WithFeedHandler<QuestionFinder>("assistants")
            .WithRetriedJob<AnswerJob>(new() { Attempts = 3 }, AnswerJob.Kind);
    }
}
