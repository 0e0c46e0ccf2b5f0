namespace ActorCluster.Membership;

/// <summary>What a starting node does next.</summary>
internal abstract record JoinStep
{
    /// <summary>Join the cluster through this member.</summary>
    public sealed record Join(Incarnation Member) : JoinStep;

    /// <summary>Bootstrap a new cluster, because there is none.</summary>
    public sealed record Bootstrap : JoinStep;

    /// <summary>Check again shortly.</summary>
    public sealed record Wait(string For) : JoinStep;

    /// <summary>Stop, because only an operator can fix the problem.</summary>
    public sealed record Reject(string Reason) : JoinStep;

    /// <param name="snapshot">The membership table, after all possible downing.</param>
    /// <param name="self">The starting incarnation.</param>
    /// <param name="settings">What all nodes must share.</param>
    /// <param name="secretFingerprints">The fingerprints of the secrets that this node accepts.</param>
    /// <param name="monitor">What this node has observed of the others.</param>
    /// <param name="isReachable">Whether a member's actor system answers this one.</param>
    public static JoinStep Next(
        MembershipSnapshot snapshot,
        Incarnation self,
        SharedSettings settings,
        IReadOnlyCollection<string> secretFingerprints,
        PeerMonitor monitor,
        Func<Incarnation, bool> isReachable
    )
    {
        if (
            snapshot.Incarnations.FirstOrDefault(row =>
                row.Id != self.Id && row.Name == self.Name && row.State != IncarnationState.Down
            ) is
            { } namesake
        )
        {
            // A heartbeat after two seconds shows that it runs. Before that, its process may just be ending.
            return
                monitor.InStateFor(namesake) >= TimeSpan.FromSeconds(2)
                && monitor.SilentFor(namesake) < TimeSpan.FromSeconds(2)
                ? new Reject(
                    $"Cluster:Node:Name is '{self.Name}', the name of a node that runs at {namesake.Address}. Stop that node, or give this one another name."
                )
                : new Wait($"the node that was called '{self.Name}' before has not ended yet");
        }
        var members = snapshot.Members.ToList();
        if (members.Count == 0)
        {
            return
                snapshot.Incarnations.FirstOrDefault(row =>
                    row.State == IncarnationState.Bootstrapping && row.Id != self.Id
                )
                    is { } first
                ? new Wait($"{first.Name} is making the cluster")
                : new Bootstrap();
        }
        // A copied database lists members that run on the original. They would admit this node, which would then write
        // their rooms to the copy.
        if (!members.Exists(monitor.HasHeartbeat))
        {
            members.ForEach(member => isReachable(member)); // Connects in the meantime.
            return new Wait($"no heartbeat of {members[0].Name} or another member has arrived in the database yet");
        }

        if (!secretFingerprints.Contains(snapshot.SecretFingerprint))
            return new Reject(
                $"Cluster:Secret of this node is not that of {members[0].Name}, which runs. Give all nodes of a cluster the same secret."
            );
        if (settings.DifferenceTo(snapshot.Settings) is { } difference)
            return new Reject(difference);
        if (SystemOf(members[0].Address) != SystemOf(self.Address))
            return new Reject(
                $"The cluster's actor systems are {SystemOf(members[0].Address)}, this node's is {SystemOf(self.Address)}. Give AddAkka the same name on all nodes."
            );
        // A node that joins while a member cannot reach it would be downed at once.
        // All are asked in parallel. Otherwise the first answer would expire before the last one arrives.
        return members.FindAll(m => !isReachable(m)) is [var unreachable, ..]
            ? new Wait(
                $"{unreachable.Name} does not answer at {unreachable.Address}; a node joins when it reaches all members"
            )
            : new Join(members[0]);
    }

    /// <summary>
    /// Rejects the last host to start if no host has the voters' role. Null while a node has the role, or may still
    /// start with it.
    /// </summary>
    public static Reject? WithoutVoters(
        MembershipSnapshot snapshot,
        Incarnation self,
        string role,
        IReadOnlyList<string> hosts
    )
    {
        var there = snapshot.Members.Append(self).ToList();
        return
            role.Length > 0
            && hosts.Count > 0
            && hosts.All(host => there.Exists(row => row.Name == host))
            && !there.Exists(row => row.Has(role))
            ? new Reject(
                $"Cluster:Downing:Role is '{role}', which none of {string.Join(", ", hosts)} has. Add it to Cluster:Node:Roles of those that are to vote, or empty the key."
            )
            : null;
    }

    private static string SystemOf(string address) => address[..address.LastIndexOf('@')];
}
