using System.Collections.Immutable;
using System.Diagnostics;
using ActorCluster.Media.Janus;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Playwright;
using Xunit.Sdk;

namespace ActorCluster.Media.Tests;

/// <summary>
/// Two people in two browser windows meet by a real Janus, in a network that <see cref="OwnNetwork"/> made. Prints a
/// line for each thing that was seen.
/// </summary>
internal static class Meeting
{
    public static readonly string[] Arguments =
    [
        "--use-fake-device-for-media-stream",
        "--use-fake-ui-for-media-stream",
        "--allow-loopback-in-peer-connection",
        "--autoplay-policy=no-user-gesture-required",
        "--disable-gpu",
    ];

    private static readonly Stopwatch s_watch = Stopwatch.StartNew();
    private static volatile bool s_speaks;
    private static ImmutableArray<MediaStream> s_sent = [];
    private static TaskCompletionSource<string> s_lost = new();

    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync()
    {
        var data = Directory.CreateTempSubdirectory("actorcluster-media-");
        try
        {
            await using var server = new JanusMediaServer(
                new() { Janus = "janus", PublicAddress = OwnNetwork.Address },
                data.FullName,
                NullLogger.Instance
            );
            var voice = Path.Combine(data.FullName, "voice.wav");
            Voice.Write(voice);
            using var playwright = await Playwright.CreateAsync();
            await using var browser = await playwright.Chromium.LaunchAsync(
                new()
                {
                    ExecutablePath = "/usr/bin/chromium",
                    Args = [.. Arguments, $"--use-file-for-fake-audio-capture={voice}"],
                }
            );
            await MeetAsync(server, browser);
            return 0;
        }
        catch (Exception cause)
            when (cause is MediaException or PlaywrightException or TimeoutException or XunitException)
        {
            Console.WriteLine(cause);
            return 1;
        }
        finally
        {
            data.Delete(recursive: true);
        }
    }

    private static async Task MeetAsync(JanusMediaServer server, IBrowser browser)
    {
        var (ann, bob) = (
            await Participant.EnterAsync("ann", browser, server),
            await Participant.EnterAsync("bob", browser, server)
        );
        await OpenAsync(server);
        Seen("two pages are open");

        var joined = await JoinAsync(ann, bob);
        Seen($"both see each other's camera, {joined} ms after they began to send");
        await SpeaksAsync(true);
        await SpeaksAsync(false);
        Seen("ann is heard to speak, and to be silent");

        await bob.ShareAsync();
        await SentAsync(5);
        await ann.ReceiveAsync("bob Camera", "bob Screen");
        await Task.WhenAll(ann.SeesAsync("bob Camera"), ann.SeesAsync("bob Screen"));
        Seen("ann sees bob's second picture beside the first");

        await server.MuteAsync(Participant.Room, new("bob", MediaKind.Camera), isMuted: true);
        await Task.Delay(TimeSpan.FromMilliseconds(300));
        Assert.InRange(await ann.RateAsync("bob Camera"), 0, 1);
        await ann.SeesAsync("bob Screen");
        var unmuted = Stopwatch.StartNew();
        await server.MuteAsync(Participant.Room, new("bob", MediaKind.Camera), isMuted: false);
        await ann.SeesAsync("bob Camera", pictures: 1);
        Seen($"a muted camera stands still, and moves again after {unmuted.ElapsedMilliseconds} ms");

        using (var janus = Process.GetProcessById(server.ProcessId))
            janus.Kill();
        var killed = Stopwatch.StartNew();
        await s_lost.Task.WaitAsync(TimeSpan.FromSeconds(5));
        var known = killed.ElapsedMilliseconds;
        await OpenAsync(server);
        var opened = killed.ElapsedMilliseconds;
        joined = await JoinAsync(ann, bob);
        Seen(
            $"Janus was killed; known after {known} ms, the room is open after {opened} ms, both see each other after {opened + joined} ms"
        );

        await bob.LeaveAsync();
        await SentAsync(2);
        await Task.Delay(TimeSpan.FromMilliseconds(300));
        Assert.Equal((0, 0), (await bob.RateAsync("ann Camera"), await ann.RateAsync("bob Camera")));
        Seen("who is removed neither sees nor is seen");

        await server.EndRoomAsync(Participant.Room);
        Assert.True(server.Status is { IsHealthy: true, Rooms: 0, Connections: 0 });
        Seen("the room has ended, Janus goes on");
    }

    private static async Task OpenAsync(JanusMediaServer server)
    {
        for (var watch = Stopwatch.StartNew(); !server.Status.IsHealthy; await Task.Delay(10))
        {
            if (watch.Elapsed > TimeSpan.FromSeconds(5))
                throw new TimeoutException($"Janus did not serve within 5 s: {server.Status.Trouble}");
        }
        s_lost = new();
        await server.OpenRoomAsync(Participant.Room, new(), Hear);
    }

    /// <returns>Milliseconds until both had seen a picture.</returns>
    private static async Task<long> JoinAsync(Participant ann, Participant bob)
    {
        var watch = Stopwatch.StartNew();
        await Task.WhenAll(ann.SendAsync(), bob.SendAsync());
        await SentAsync(4);
        await Task.WhenAll(ann.ReceiveAsync("bob Audio", "bob Camera"), bob.ReceiveAsync("ann Audio", "ann Camera"));
        await Task.WhenAll(ann.SeesAsync("bob Camera", pictures: 1), bob.SeesAsync("ann Camera", pictures: 1));
        var first = watch.ElapsedMilliseconds;
        await Task.WhenAll(ann.SeesAsync("bob Camera"), bob.SeesAsync("ann Camera"));
        return first;
    }

    private static async Task SentAsync(int streams)
    {
        for (var watch = Stopwatch.StartNew(); s_sent.Length != streams; await Task.Delay(5))
        {
            if (watch.Elapsed > TimeSpan.FromSeconds(10))
                throw new TimeoutException($"{s_sent.Length} streams were sent after 10 s; {streams} were expected.");
        }
    }

    private static async Task SpeaksAsync(bool isSpeaking)
    {
        for (var watch = Stopwatch.StartNew(); s_speaks != isSpeaking; await Task.Delay(5))
        {
            if (watch.Elapsed > TimeSpan.FromSeconds(10))
                throw new TimeoutException($"Ann did not {(isSpeaking ? "begin" : "cease")} to speak within 10 s.");
        }
    }

    private static void Hear(MediaEvent happened)
    {
        if (happened is MediaSending sending)
            s_sent = sending.Streams;
        if (happened is MediaSpeaking { Person: "ann" } speaking)
            s_speaks = speaking.IsSpeaking;
        if (happened is MediaRoomLost lost)
            s_lost.TrySetResult(lost.Reason);
    }

    private static void Seen(string what) => Console.WriteLine($"{s_watch.Elapsed.TotalSeconds:0.0} s: {what}");
}
