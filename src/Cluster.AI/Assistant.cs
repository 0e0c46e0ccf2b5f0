using System.Runtime.CompilerServices;
using ActorCluster.Commands;
using Akka.Hosting;

namespace ActorCluster.AI;

/// <summary>One assistant of this node. Thread-safe.</summary>
internal sealed class Assistant(string user, AssistantOptions options)
{
    /// <summary>The builder is the one object that both <c>WithAssistant</c> and the services have.</summary>
    private static readonly ConditionalWeakTable<AkkaConfigurationBuilder, Dictionary<string, Assistant>> s_all = [];

    private readonly MessageRates _answers = new(options.AnswersPerMinute);

    public string User => user;

    public AssistantOptions Options => options;

    /// <summary>By user id.</summary>
    public static Dictionary<string, Assistant> AllOf(AkkaConfigurationBuilder akka) =>
        s_all.GetValue(akka, static _ => new(StringComparer.Ordinal));

    /// <summary>Counts a question, unless the room has had too many.</summary>
    public bool MayAnswerIn(string room) => _answers.Take(room, TimeProvider.System.GetElapsedTime(0)) == 0;
}
