using System.Runtime.CompilerServices;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Jobs;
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
    private readonly MessageRates _guaranteed = new(perMinute: 1);
    private readonly MessageRates _nameRefreshes = new(perMinute: 1);

    public string User => user;

    public JobLane Lane => new(AnswerJob.Kind, user);

    public AssistantOptions Options => options;

    /// <summary>Returns the capability by which a node announces that it has an assistant.</summary>
    public static string CapabilityOf(string user) => $"actorcluster:assistant={Uri.EscapeDataString(user)}";

    /// <summary>Returns a node's assistants by user id.</summary>
    public static Dictionary<string, Assistant> GetAll(AkkaConfigurationBuilder akka) =>
        s_all.GetValue(akka, static _ => new(StringComparer.Ordinal));

    /// <summary>
    /// Counts a question against the room's rate limit, and returns whether it may be answered. Each user may ask once
    /// a minute in any case, so that another cannot silence the assistant for them. A question counts at the time when
    /// it was asked, so a backlog is not a flood.
    /// </summary>
    public bool TryCountQuestion(string room, string asker, DateTimeOffset askedAt)
    {
        var now = askedAt - DateTimeOffset.UnixEpoch;
        var isGuaranteed = _guaranteed.Take($"{asker}\n{room}", now) == 0;
        return _rateLimit.Take(room, now) == 0 || isGuaranteed;
    }

    /// <summary>Returns true at most once a minute, when the display name should be read again.</summary>
    public bool TakeNameRefresh() => _nameRefreshes.Take(User, TimeProvider.System.GetElapsedTime(0)) == 0;

    /// <summary>Returns whether a message is this assistant's answer to a question.</summary>
    public bool Answers(RoomEntry question, RoomEntry message) =>
        message.User == User
        && (message.Stream != StreamState.None || message.IsOff)
        && Math.Max(message.Of, message.Answers) == question.Seq;
}
