namespace ActorCluster.Entities;

/// <summary>
/// Converts client ids and their executed commands to and from the messages of <c>entities.proto</c>.
/// </summary>
internal static class ClientWire
{
    public static ClientId Client(ulong high, ulong low) => new(new UInt128(high, low));

    public static ulong High(ClientId client) => (ulong)(client.Value >> 64);

    public static ulong Low(ClientId client) => (ulong)client.Value;

    public static Proto.Client ToWire(ClientCommands saved)
    {
        var client = new Proto.Client
        {
            High = High(saved.Client),
            Low = Low(saved.Client),
            LowWater = saved.LowWater,
            LastUnixMs = saved.LastUnixMs,
        };
        var hasFingerprints = saved.Commands.Any(command => command.Fingerprint != 0);
        foreach (var (sequence, seq, count, fingerprint) in saved.Commands)
        {
            client.Commands.Add(sequence);
            client.Seqs.Add(seq);
            client.Counts.Add(count);
            if (hasFingerprints)
                client.Fingerprints.Add(fingerprint);
        }

        return client;
    }

    public static ClientCommands From(Proto.Client wire) =>
        new(
            Client(wire.High, wire.Low),
            wire.LowWater,
            wire.LastUnixMs,
            [
                .. wire.Commands.Select(
                    (number, i) =>
                        new ExecutedCommand(
                            number,
                            wire.Seqs[i],
                            wire.Counts[i],
                            wire.Fingerprints.Count > i ? wire.Fingerprints[i] : 0
                        )
                ),
            ]
        );
}
