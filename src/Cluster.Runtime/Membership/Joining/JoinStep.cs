namespace ActorCluster.Membership;

/// <summary>What a starting node does next.</summary>
internal abstract record JoinStep
{
    /// <summary>Join the cluster through this member.</summary>
    public sealed record Join(Incarnation Member) : JoinStep;

    /// <summary>Bootstrap a new cluster, because there is none.</summary>
    public sealed record Bootstrap : JoinStep;

    /// <summary>Check again shortly. <c>For</c> tells operators what the node waits for.</summary>
    public sealed record Wait(string For) : JoinStep;

    /// <summary>Stop, because only an operator can fix the problem.</summary>
    public sealed record Reject(string Reason) : JoinStep;

    /// <summary>Decides the next step of a starting node.</summary>
    /// <param name="snapshot">
    /// The membership table, after this node has downed the failed nodes that it may down.
    /// </param>
    /// <param name="self">The starting incarnation.</param>
    /// <param name="settings">The settings that all nodes must agree on.</param>
    /// <param name="secretFingerprints">The fingerprints of the secrets that this node accepts.</param>
    /// <param name="monitor">What this node has observed of the others.</param>
    /// <param name="isReachable">Whether a member's actor system replies to this one.</param>
    public static JoinStep Next(
        MembershipSnapshot snapshot,
        Incarnation self,
        SharedSettings settings,
        IReadOnlyCollection<string> secretFingerprints,
        PeerMonitor monitor,
        Func<Incarnation, bool> isReachable
    )
    {
        var sameName = snapshot.Incarnations.FirstOrDefault(row =>
            row.Id != self.Id && row.Name == self.Name && row.State != IncarnationState.Down
        );
        if (sameName is not null)
        {
            // If the other incarnation still writes heartbeats after this node has observed it for two seconds, it is
            // running. Before that, it may be this node's previous process, which is just ending.
            var isRunning =
                monitor.InStateFor(sameName) >= TimeSpan.FromSeconds(2)
                && monitor.SilentFor(sameName) < TimeSpan.FromSeconds(2);
            return isRunning
                ? new Reject(
                    $"Cluster:Node:Name is '{self.Name}', the name of a node that is running at {sameName.Address}. "
                        + "Stop that node, or give this one another name."
                )
                : new Wait($"the previous node named '{self.Name}' has not stopped yet");
        }
        var members = snapshot.Members.ToList();
        if (members.Count == 0)
        {
            var bootstrapping = snapshot.Incarnations.FirstOrDefault(row =>
                row.State == IncarnationState.Bootstrapping && row.Id != self.Id
            );
            return bootstrapping is null
                ? new Bootstrap()
                : new Wait($"{bootstrapping.Name} is bootstrapping the cluster");
        }
        // This node joins only after it has seen a member's heartbeat in its own database. If that database is a copy,
        // the listed members run on the original, and their heartbeats never appear here. They would still admit this
        // node, which would then write the events of their rooms to the copy.
        if (!members.Exists(monitor.HasHeartbeat))
        {
            members.ForEach(member => isReachable(member)); // Starts the probes, so that they connect in the meantime.
            return new Wait($"no heartbeat of {members[0].Name} or another member has arrived in the database yet");
        }

        if (!secretFingerprints.Contains(snapshot.SecretFingerprint))
            return new Reject(
                $"Cluster:Secret of this node differs from that of the running node {members[0].Name}. "
                    + "Give all nodes of a cluster the same secret."
            );
        if (settings.DifferenceTo(snapshot.Settings) is { } difference)
            return new Reject(difference);
        if (SystemOf(members[0].Address) != SystemOf(self.Address))
            return new Reject(
                $"The cluster's actor systems are {SystemOf(members[0].Address)}, "
                    + $"this node's is {SystemOf(self.Address)}. Give AddAkka the same name on all nodes."
            );
        // A node that joins while a member cannot reach it would be downed at once. FindAll probes all members in
        // parallel. A reply is valid only for a few seconds, so with one probe after the other, the first reply would
        // expire before the last one arrives.
        // At a member's address that is also its own, as on two machines with one loopback link, it would probe itself.
        return members.FindAll(m => m.Address == self.Address || !isReachable(m)) is [var unreachable, ..]
            ? new Wait(
                $"{unreachable.Name} does not answer at {unreachable.Address}; a node joins when it reaches all members"
                    + (SettingsChecks.DescribeLoopback([unreachable, self]) is { } advice ? $". {advice}" : "")
            )
            : new Join(members[0]);
    }

    /// <summary>
    /// Rejects this node's start if it completes the list of <c>Cluster:Hosts</c> and no node has the role
    /// <c>Cluster:Downing:Role</c>, which selects the voters in a network partition. Returns null if a node has the
    /// role, or a host that may have it has not started yet.
    /// </summary>
    public static Reject? RejectIfNoVoters(
        MembershipSnapshot snapshot,
        Incarnation self,
        string role,
        IReadOnlyList<string> hosts
    )
    {
        var present = snapshot.Members.Append(self).ToList();
        var areAllHostsPresent = hosts.Count > 0 && hosts.All(host => present.Exists(row => row.Name == host));
        return role.Length > 0 && areAllHostsPresent && !present.Exists(row => row.Has(role))
            ? new Reject(
                $"Cluster:Downing:Role is '{role}', which none of {string.Join(", ", hosts)} has. "
                    + "Add it to Cluster:Node:Roles of the nodes that should vote, or remove the setting."
            )
            : null;
    }

    private static string SystemOf(string address) => address[..address.LastIndexOf('@')];
}
