using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Conferences;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Hosting;

/// <summary>Makes an actor system a node of the cluster.</summary>
public static class ClusterNodeExtensions
{
    /// <summary>
    /// Gives the actor system all that a node needs: links that are encrypted by <c>Cluster:Secret</c>, a place to meet other nodes in the store, and fail-over. Call it first: what is added after it
    /// starts when the node is a member.
    /// </summary>
    /// <param name="akka">The actor system's builder, inside <c>AddAkka</c>.</param>
    /// <param name="section">The settings, usually <c>Configuration.GetSection("Cluster")</c>.</param>
    /// <param name="defaults">Values of the program's own, which the section may change.</param>
    /// <exception cref="ClusterStartException">Settings cannot be; one line for each.</exception>
    /// <remarks>Sets <c>akka.*</c> keys only where the program has not: its own values win.</remarks>
    public static AkkaConfigurationBuilder WithClusterNode(this AkkaConfigurationBuilder akka, IConfigurationSection section, Action<ClusterOptions>? defaults = null)
    {
        ArgumentNullException.ThrowIfNull(akka);
        ArgumentNullException.ThrowIfNull(section);
        var options = new ClusterOptions();
        defaults?.Invoke(options);
        var imported = NodeImport.Read(options, section);
        var unfit = ClusterOptionsBinder.Bind(options, imported.Settings);
        var (unread, ignored, doubts) = ClusterOptionsBinder.Bind(options, section);
        if (imported.Hosts.Count > 0) options.Node.Name = imported.Settings["Cluster:Node:Name"]; // As the list of hosts spells it.
        options.Node.IsListed = imported.Settings.GetValueOrDefault("Cluster:Node:Clients") == options.Node.Clients;
        string[] faults = [.. unfit, .. unread, .. NodeImport.Faults(imported, options), .. ClusterOptionsValidator.Faults(options)];
        if (faults.Length > 0) throw new ClusterStartException(string.Join('\n', faults));
        var node = ClusterNode.Add(akka, new ClusterNode(options, ignored) { Settings = section, Imported = imported.Keys });
        node.Doubts.AddRange([.. doubts, .. imported.Warnings, .. AkkaNeighbours.Settle(akka)]);
        if (options.Backup.Folder.Length > 0)
        {
            var backups = node.Backups = new BackupController(node.Store, options.Backup, TimeProvider.System);
            ControllerExtensions.Add(node, BackupController.Name, null, services => backups.NewTerm(services.GetRequiredService<ILogger<BackupController>>()));
        }
        return akka
            .AddHocon(AkkaDefaults.For(options), HoconAddMode.Append)
            .WithClusterJournal(node.Store)
            .WithCustomSerializer("actorcluster", [typeof(IWire)], system => new WireSerializer(system, [.. RoomWire.Types, .. PresenceWire.Types, .. MediaCallWire.Types]))
            .AddSetup(node.Ways)
            .WithActors(async (system, _, services) => await node.StartAsync(system, services).ConfigureAwait(false));
    }

    /// <summary>Hosts chat rooms on this node; programs call them by <see cref="ChatRooms.IChatRooms"/>.</summary>
    /// <inheritdoc cref="WithPresence" path="/exception" />
    public static AkkaConfigurationBuilder WithChatRooms(this AkkaConfigurationBuilder akka)
    {
        ClusterNode.Of(akka).Regions.HasChatRooms = true;
        return akka;
    }

    /// <summary>Hosts conferences on this node; programs call them by <see cref="Conferences.IConferences"/>.</summary>
    /// <inheritdoc cref="WithPresence" path="/exception" />
    public static AkkaConfigurationBuilder WithConferences(this AkkaConfigurationBuilder akka)
    {
        ClusterNode.Of(akka).Regions.HasConferences = true;
        return akka;
    }

    /// <summary>Hosts the knowledge of who is online; programs ask it by <see cref="Presence.IPresence"/>.</summary>
    /// <exception cref="InvalidOperationException"><see cref="WithClusterNode"/> was not called before.</exception>
    public static AkkaConfigurationBuilder WithPresence(this AkkaConfigurationBuilder akka)
    {
        ClusterNode.Of(akka).Regions.HasPresence = true;
        return akka;
    }
}
