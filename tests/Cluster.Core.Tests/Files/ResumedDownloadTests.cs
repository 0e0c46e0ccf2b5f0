using ActorCluster.Files;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>However a client puts a file together from parts, it never has a byte that was not uploaded.</summary>
public sealed class ResumedDownloadTests(ITestOutputHelper output) : FolderSites(output)
{
    private const int Bytes = 900_001;

    private static readonly byte[] s_sound = FileSite.Content(Bytes);

    [Fact]
    public async Task A_node_that_has_not_seen_the_damage_does_not_complete_the_file()
    {
        var site = await NewSite().StartAsync();
        var file = await site.SendAsync(Bytes);
        await DamageAsync(600_000);

        var rest = await ReadAsync(site, file.Id, 550_000, Bytes - 550_000);

        Assert.Equal((0, true), (rest.Content.Length, rest.IsDamaged));
        await site.WarnsAsync("check --contents");
    }

    [Fact]
    public async Task A_download_that_is_resumed_after_the_repair_is_sound()
    {
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(Bytes);
        await site.BackUpAsync();
        await DamageAsync(300_000);
        var (start, isDamaged) = await ReadAsync(site, file.Id, 0, Bytes);
        await site.RunAsync("files", "put-back", site.Backups);

        var (rest, _) = await ReadAsync(site, file.Id, start.Length, Bytes - start.Length);

        Assert.True(isDamaged);
        Assert.Equal(s_sound, start.Concat(rest));
    }

    [Fact]
    public async Task A_part_of_a_former_copy_is_compared_too()
    {
        var site = await NewSite("database").OpenAsync();
        var file = await site.SendAsync(Bytes);
        await site.RunAsync("files", "move", "--to", "folder");
        File.Delete(OnlyObject);
        await site.AskAsync("UPDATE ac_file_part SET data = zeroblob(length(data)) WHERE part = 1");

        Assert.True((await ReadAsync(site, file.Id, 300_000, 10)).IsDamaged);
        Assert.Equal(s_sound[600_000..], (await ReadAsync(site, file.Id, 600_000, Bytes - 600_000)).Content);
    }

    [Fact]
    public async Task Any_range_has_the_uploaded_bytes_up_to_the_damaged_piece()
    {
        const int Piece = ForwardStream.PieceBytes;
        var site = await NewSite().OpenAsync();
        var file = await site.SendAsync(Bytes);
        var random = new Random(46);
        int[] edges = [0, 1, Piece - 1, Piece, Piece + 1, 2 * Piece, (3 * Piece) - 1, 3 * Piece, Bytes - 1];
        for (var round = 0; round < 100; round++)
        {
            var (one, other, damaged) = (Place(), Place(), Place());
            var (from, end) = (Math.Min(one, other), Math.Max(one, other) + 1);
            await DamageAsync(damaged);

            var (content, isDamaged) = await ReadAsync(site, file.Id, from, end - from);

            var badPiece = damaged / Piece * Piece;
            Assert.Equal(from < badPiece + Piece && end > badPiece, isDamaged);
            Assert.True(
                s_sound.AsSpan(from..(isDamaged ? Math.Max(from, badPiece) : end)).SequenceEqual(content),
                $"round {round}"
            );
        }

        int Place() => random.Next(2) == 0 ? edges[random.Next(edges.Length)] : random.Next(Bytes);
    }

    [Fact]
    public void The_checksums_are_CRC_32C_however_the_bytes_arrive()
    {
        var (whole, inParts, known) = (new PieceChecksums(), new PieceChecksums(), new PieceChecksums());

        whole.Append(s_sound);
        foreach (var part in s_sound.Chunk(70_001))
            inParts.Append(part);
        known.Append("123456789"u8);

        Assert.Equal(16, whole.ToArray().Length);
        Assert.Equal(whole.ToArray(), inParts.ToArray());
        Assert.Equal("E3069283", Convert.ToHexString(known.ToArray()));
    }

    private Task DamageAsync(int at) =>
        File.WriteAllBytesAsync(OnlyObject, [.. s_sound[..at], (byte)~s_sound[at], .. s_sound[(at + 1)..]]);

    private static async Task<(byte[] Content, bool IsDamaged)> ReadAsync(
        FileSite site,
        string id,
        long offset,
        long length
    )
    {
        using var got = new MemoryStream();
        await using var content = await site.Files.OpenAsync(id, offset, length, default);
        var failure = await Record.ExceptionAsync(() => content!.CopyToAsync(got));
        return (got.ToArray(), failure is not null && Assert.IsType<DownloadException>(failure).IsDamage);
    }
}
