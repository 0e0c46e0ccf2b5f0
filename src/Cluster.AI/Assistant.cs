using System.Runtime.CompilerServices;
using ActorCluster.Commands;
using Akka.Hosting;

namespace ActorCluster.AI;

/// <summary>An assistant that is registered on this node: its user id, options and rate limit. Thread-safe.</summary>
internal sealed class Assistant(string user, AssistantOptions options)
{
    /// <summary>
    /// The assistants of each node. They are keyed by the Akka builder, because that is the only per-node object that
    /// is available both to <c>WithAssistant</c> and, through dependency injection, to the feed handler and the job.
    /// </summary>
    private static readonly ConditionalWeakTable<AkkaConfigurationBuilder, Dictionary<string, Assistant>> s_all = [];

    private readonly MessageRates _rateLimit = new(options.AnswersPerMinute);

    public string User => user;

    public AssistantOptions Options => options;

    /// <summary>Returns a node's assistants by user id.</summary>
    public static Dictionary<string, Assistant> GetAll(AkkaConfigurationBuilder akka) =>
        s_all.GetValue(akka, static _ => new(StringComparer.Ordinal));

    /// <summary>Counts a question against the room's rate limit. Returns false if the limit is exceeded.</summary>
    public bool TryCountQuestion(string room) => _rateLimit.Take(room, TimeProvider.System.GetElapsedTime(0)) == 0;
}
