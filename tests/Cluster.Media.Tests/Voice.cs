using System.Text;

namespace ActorCluster.Media.Tests;

/// <summary>
/// What the browser takes for a microphone: two seconds of a tone as loud as somebody who speaks, two of silence.
/// </summary>
internal static class Voice
{
    private const int Rate = 8_000,
        Seconds = 4;

    public static void Write(string path)
    {
        using var file = new BinaryWriter(File.Create(path), Encoding.ASCII);
        file.Write("RIFF"u8);
        file.Write(36 + (Rate * Seconds * 2));
        file.Write("WAVEfmt "u8);
        file.Write(16);
        file.Write((short)1); // Plain numbers,
        file.Write((short)1); // one channel,
        file.Write(Rate);
        file.Write(Rate * 2);
        file.Write((short)2);
        file.Write((short)16); // 16 bits each.
        file.Write("data"u8);
        file.Write(Rate * Seconds * 2);
        for (var i = 0; i < Rate * Seconds; i++)
            file.Write((short)(i < Rate * Seconds / 2 ? 1_500 * Math.Sin(2 * Math.PI * 300 * i / Rate) : 0));
    }
}
