using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Media.Janus;
using ActorCluster.Tests.Shared;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.Media.Tests;

/// <summary>The adapter with the distribution's Janus, without media: nobody is behind the offers.</summary>
public sealed class RealJanusTests : IAsyncLifetime
{
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("actorcluster-janus-");
    private readonly ConcurrentQueue<MediaEvent> _heard = new();
    private JanusMediaServer _server = null!;

    public async ValueTask InitializeAsync()
    {
        _server = new JanusMediaServer(
            new() { Janus = "janus" },
            _data.FullName,
            NullLogger.Instance,
            new() { ReplyTimeout = TimeSpan.FromSeconds(0.5), SilenceMax = TimeSpan.FromSeconds(1) }
        );
        await UntilAsync(() => _server.Status.IsHealthy, "a healthy server");
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _data.Delete(recursive: true);
    }

    [Fact]
    public async Task A_room_is_made_joined_and_ended()
    {
        await _server.OpenRoomAsync("raku", new(), _heard.Enqueue);
        await _server.OpenRoomAsync("raku", new() { SendersMax = 2 }, _heard.Enqueue);
        Assert.StartsWith(
            "v=0",
            await _server.PublishAsync("raku", "ann", Sdp.Offer(), Sdp.Kinds),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "v=0",
            await _server.PublishAsync("raku", "ann", Sdp.Offer(), Sdp.Kinds),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "v=0",
            await _server.PublishAsync("raku", "bob", Sdp.Offer(), Sdp.Kinds),
            StringComparison.Ordinal
        );
        await _server.AddCandidatesAsync(
            "raku",
            "ann",
            MediaWay.Sending,
            ["candidate:1 1 udp 5 127.0.0.1 50000 typ host"]
        );
        await _server.StopAsync("raku", "bob");
        await _server.EndRoomAsync("raku");

        Assert.Equal((0, 0), (_server.Status.Rooms, _server.Status.Connections));
        await _server.OpenRoomAsync("raku", new(), _heard.Enqueue);
    }

    [Fact]
    public async Task Rooms_that_end_while_people_leave_cost_Janus_nothing()
    {
        var process = _server.ProcessId;
        for (var round = 0; round < 5; round++)
        {
            await Task.WhenAll(
                Enumerable
                    .Range(0, 4)
                    .Select(async i =>
                    {
                        var room = $"room {i}";
                        await _server.OpenRoomAsync(room, new(), _heard.Enqueue);
                        await Task.WhenAll(
                            Enumerable
                                .Range(0, 4)
                                .Select(p => _server.PublishAsync(room, $"person {p}", Sdp.Offer(), Sdp.Kinds))
                        );
                        var leaving = _server.RemoveAsync(room, "person 0");
                        await _server.EndRoomAsync(room);
                        await Assert.ThrowsAsync<MediaException>(() => _server.StopAsync(room, "person 1"));
                        await Task.WhenAny(leaving);
                    })
            );
        }
        Assert.Equal((process, 0), (_server.ProcessId, _server.Status.Rooms));
    }

    [Fact]
    public async Task A_killed_Janus_is_started_again()
    {
        await _server.OpenRoomAsync("raku", new(), _heard.Enqueue);
        var killed = _server.ProcessId;
        using (var process = Process.GetProcessById(killed))
            process.Kill();

        await UntilAsync(() => _heard.Last() is MediaRoomLost, "the loss of the room");
        Assert.Contains("exited with code 137", ((MediaRoomLost)_heard.Last()).Reason, StringComparison.Ordinal);
        await UntilAsync(() => _server.Status.IsHealthy && _server.ProcessId != killed, "another Janus");
        await _server.OpenRoomAsync("raku", new(), _heard.Enqueue);
    }

    [Fact]
    public async Task A_Janus_that_hangs_gives_way_to_another()
    {
        var hanging = _server.ProcessId;
        using (var stop = Process.Start("kill", ["-STOP", $"{hanging}"]))
            await stop.WaitForExitAsync();

        await UntilAsync(() => !_server.Status.IsHealthy, "an unhealthy server");
        await UntilAsync(() => _server.Status.IsHealthy && _server.ProcessId != hanging, "another Janus");
        Assert.Throws<ArgumentException>(() => Process.GetProcessById(hanging));
    }

    [Fact]
    public void Nobody_else_can_read_its_secret_or_reach_its_sockets()
    {
        if (OperatingSystem.IsWindows())
            return;
        var folder = Path.Combine(_data.FullName, "janus");
        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
            File.GetUnixFileMode(folder)
        );
        foreach (var file in Directory.GetFiles(folder, "*.jcfg"))
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
    }

    private Task UntilAsync(Func<bool> isSo, string what) =>
        CallSteps.UntilAsync(
            what,
            () => Task.FromResult(isSo()),
            seconds: 5,
            found: () => $"{_server.Status}, {_heard.LastOrDefault()}"
        );
}
