namespace ActorCluster.Membership;

/// <summary>What a node that starts does next.</summary>
internal abstract record JoinStep
{
    /// <summary>Asks a member to be let in.</summary>
    public sealed record Join(Incarnation Member) : JoinStep;

    /// <summary>Makes a new cluster: there is none.</summary>
    public sealed record Bootstrap : JoinStep;

    /// <summary>Looks again in a moment.</summary>
    public sealed record Wait(string For) : JoinStep;

    /// <summary>Ends: this can only be mended by an operator.</summary>
    public sealed record Reject(string Reason) : JoinStep;

    /// <param name="snapshot">What the store says; whoever can be declared out already is.</param>
    /// <param name="self">Who starts.</param>
    /// <param name="settings">What all nodes must share.</param>
    /// <param name="secretFingerprints">Marks of the secrets that this node takes.</param>
    /// <param name="monitor">What it has seen of the others.</param>
    /// <param name="isReachable">Whether a member's actor system answers this one.</param>
    public static JoinStep Next(MembershipSnapshot snapshot, Incarnation self, SharedSettings settings, IReadOnlyCollection<string> secretFingerprints, PeerMonitor monitor, Func<Incarnation, bool> isReachable)
    {
        if (snapshot.Incarnations.FirstOrDefault(row => row.Id != self.Id && row.Name == self.Name && row.State != IncarnationState.Down) is { } namesake)
        {
            // Seen twice with another pulse: it lives. Before that it may be one whose process is just ending.
            return monitor.InStateFor(namesake) >= TimeSpan.FromSeconds(2) && monitor.SilentFor(namesake) < TimeSpan.FromSeconds(2)
                ? new Reject($"Cluster:Node:Name is '{self.Name}', the name of a node that runs at {namesake.Address}. Stop that node, or give this one another name.")
                : new Wait($"the node that was called '{self.Name}' before has not ended yet");
        }
        var members = snapshot.Members.ToList();
        if (members.Count == 0)
        {
            return snapshot.Incarnations.FirstOrDefault(row => row.State == IncarnationState.Bootstrapping && row.Id != self.Id) is { } first
                ? new Wait($"{first.Name} is making the cluster")
                : new Bootstrap();
        }
        // The rows of a copy name members that run, but on the original. They would take this node in, and it would write their rooms to the copy.
        if (!members.Exists(monitor.HasHeartbeat))
        {
            members.ForEach(member => isReachable(member)); // Dialled meanwhile.
            return new Wait($"no heartbeat of {members[0].Name} or another member has arrived in the database yet");
        }

        if (!secretFingerprints.Contains(snapshot.SecretFingerprint))
            return new Reject($"Cluster:Secret of this node is not that of {members[0].Name}, which runs. Give all nodes of a cluster the same secret.");
        if (settings.DifferenceTo(snapshot.Settings) is { } difference) return new Reject(difference);
        if (SystemOf(members[0].Address) != SystemOf(self.Address))
            return new Reject($"The cluster's actor systems are {SystemOf(members[0].Address)}, this node's is {SystemOf(self.Address)}. Give AddAkka the same name on all nodes.");
        // To join while one does not hear this node would have it declared out again at once.
        // All are asked at once: one after the other, the first answer of many would be old before the last has come.
        return members.FindAll(m => !isReachable(m)) is [var unreachable, ..]
            ? new Wait($"{unreachable.Name} does not answer at {unreachable.Address}; a node joins when it reaches all members")
            : new Join(members[0]);
    }

    /// <summary>The last of all hosts to start finds out that nobody has the role of those who vote; null while somebody has it, or may yet come with it.</summary>
    public static Reject? WithoutVoters(MembershipSnapshot snapshot, Incarnation self, string role, IReadOnlyList<string> hosts)
    {
        var there = snapshot.Members.Append(self).ToList();
        return role.Length > 0 && hosts.Count > 0 && hosts.All(host => there.Exists(row => row.Name == host)) && !there.Exists(row => row.Has(role))
            ? new Reject($"Cluster:Downing:Role is '{role}', which none of {string.Join(", ", hosts)} has. Add it to Cluster:Node:Roles of those that are to vote, or empty the key.")
            : null;
    }

    private static string SystemOf(string address) => address[..address.LastIndexOf('@')];
}
