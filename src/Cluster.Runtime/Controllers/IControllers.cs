using ActorCluster.Hosting;

namespace ActorCluster.Controller;

/// <summary>The controllers that this program has, wherever they run. Thread-safe.</summary>
public interface IControllers
{
    /// <summary>Who runs which, as this node read it last; before it is a member, names alone.</summary>
    IReadOnlyList<SingletonStatus> Status { get; }

    /// <summary>Moves a controller to another node, and answers when it is there or it is certain why not: after some tenths of a second, or after 12 s where its work does not end.</summary>
    /// <param name="name">Of the controller, as in <see cref="Status"/>.</param>
    /// <param name="to">Name of the node that is to run it.</param>
    /// <param name="term">The term that is to end. A repeat does nothing, and says how the first one ended.</param>
    /// <param name="cancel">Ends only the waiting.</param>
    /// <returns>Never throws for what is the case in the cluster; the reason says it.</returns>
    /// <exception cref="ArgumentException">This program has no such controller.</exception>
    Task<SwitchResult> SwitchAsync(string name, string to, long term, CancellationToken cancel = default);
}
