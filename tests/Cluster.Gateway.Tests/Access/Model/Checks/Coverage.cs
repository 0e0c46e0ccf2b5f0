using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// Compares what the product offers with what the sequences have used, so that a new command needs a rule. Thread-safe.
/// </summary>
internal sealed class Coverage
{
    /// <summary>
    /// The model's clients use no entities. <see cref="ClientEntityTests"/> checks who may use them.
    /// </summary>
    /// <remarks>
    /// <c>focus</c> and <c>unsubscribe</c> only keep frames back, which <see cref="RoomListTests"/> checks.
    /// </remarks>
    private static readonly string[] s_coveredElsewhere =
    [
        "entityCommand",
        "entityState",
        "follow",
        "unfollow",
        "focus",
        "unsubscribe",
        "POST /{kind}/{name}/files",
        "GET /{kind}/{name}/files/{file}", // They make the requests of attach and file; see ApiFileTests.
    ];

    private readonly ConcurrentDictionary<string, bool> _used = [];

    /// <summary>The commands, acts and routes that no step has used.</summary>
    public List<string> Unused => [.. Offered().Except(s_coveredElsewhere).Except(_used.Keys)];

    /// <summary>Only for a call that has passed all checks of the product.</summary>
    public void Add(Call call)
    {
        _used[call.Name] = true;
        if (call.Name == "do")
            _used[ActOf(call.Room is ConferenceModel, call.Act)] = true;
    }

    public void AddRoute(string method, string pattern) => _used[$"{method} {pattern}"] = true;

    private static string ActOf(bool inConference, string act) =>
        $"{act.ToLowerInvariant()} in a {(inConference ? "conference" : "room")}";

    private static IEnumerable<string> Offered() =>
        [
            .. CommandBindings.All.Select(command => command.Name),
            .. Enum.GetNames<RoomAct>().Select(act => ActOf(inConference: false, act)),
            .. Enum.GetNames<ConferenceAct>().Select(act => ActOf(inConference: true, act)),
            .. ClusterApiEndpoint.Routes(new ApiCommands()).Select(route => $"{route.Method} {route.Pattern}"),
        ];
}
