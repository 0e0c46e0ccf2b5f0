using System.Security.Cryptography;

namespace ActorCluster.Hosting;

/// <summary>Names for the processes of a program that all have the same settings.</summary>
internal static class ReplicaName
{
    private const int MachineCharactersMax = 55;

    /// <summary>A node that rejoins keeps its name.</summary>
    private static readonly string s_suffix = RandomNumberGenerator.GetHexString(8, lowercase: true);

    public static string OfThisMachine =>
        $"{string.Concat(Environment.MachineName.Where(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-').Take(MachineCharactersMax))}-*".TrimStart(
            '-'
        );

    public static string Of(string setting) => setting.EndsWith('*') ? setting[..^1] + s_suffix : setting;
}
