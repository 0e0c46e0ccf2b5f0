using System.Collections.Concurrent;
using ActorCluster.Background;
using ActorCluster.Membership;
using Microsoft.Extensions.Logging;

namespace ActorCluster.WebPush;

/// <summary>
/// Sends the due pushes. A step only begins attempts, so that a device or a service that never replies delays no other.
/// </summary>
/// <remarks>
/// Steps must not overlap. If the task moves during an attempt, a device may get a push twice, and shows it once.
/// </remarks>
internal sealed class PushSender(
    NodeState node,
    PushStore store,
    PushKeys keys,
    PushServices services,
    PushContent content,
    PushClient client,
    ILogger<PushSender> log
)
{
    private const int AttemptsPerService = 128;

    /// <summary>How many pushes may be checked at once. The checks use the connections that rooms need.</summary>
    private readonly SemaphoreSlim _checks = new(4);

    /// <summary>The running attempts by their device, which has one at a time.</summary>
    private readonly Dictionary<string, (string Service, Task Done)> _running = [];
    private readonly ConcurrentDictionary<string, long> _warnedAt = [];

    public async Task<NextStep> StepAsync(CancellationToken stop)
    {
        var ended = _running.Where(attempt => attempt.Value.Done.IsCompleted).ToList();
        ended.ForEach(attempt => _running.Remove(attempt.Key));
        var key = await keys.GetAsync().ConfigureAwait(false);
        var counts = _running.Values.CountBy(attempt => attempt.Service).ToDictionary();
        var full = counts.Where(count => count.Value >= AttemptsPerService).Select(count => count.Key);
        var due = await store.DueAsync(key, _running.Keys, full, AttemptsPerService).ConfigureAwait(false);
        foreach (var push in due)
        {
            if (_running.ContainsKey(push.Device) || counts.GetValueOrDefault(push.Service) >= AttemptsPerService)
                continue;
            counts[push.Service] = counts.GetValueOrDefault(push.Service) + 1;
            _running[push.Device] = (
                push.Service,
                Task.Run(() => AttemptAsync(push, key, stop), CancellationToken.None)
            );
        }

        // An attempt fails only if its outcome cannot be stored, which the runner must report.
        await Task.WhenAll(ended.Select(attempt => attempt.Value.Done).Where(done => !done.IsCanceled))
            .ConfigureAwait(false);
        return _running.Count > 0 ? NextStep.After(TimeSpan.FromMilliseconds(100)) : NextStep.AfterPeriod;
    }

    private async Task AttemptAsync(WaitingPush push, PushKey key, CancellationToken stop)
    {
        PushOutcome outcome;
        try
        {
            outcome = await SendAsync(push, key, stop).ConfigureAwait(false);
        }
        catch (Exception cause) when (!stop.IsCancellationRequested)
        {
            outcome = new(PushResult.Failed, $"it could not be prepared: {cause.Message}");
        }

        if (outcome.Result is PushResult.Failed or PushResult.Rejected)
            Report(push.Service, outcome);
        if (outcome.Result == PushResult.DeviceGone)
            await store.RemoveAsync(push.User, push.Device, push.Data, stop).ConfigureAwait(false);
        await (
            outcome.Result == PushResult.Failed
                ? store.PostponeAsync(push, outcome.PauseAfter(push.Attempts), stop)
                : store.FinishAsync(push, stop)
        ).ConfigureAwait(false);
    }

    private async Task<PushOutcome> SendAsync(WaitingPush push, PushKey key, CancellationToken stop)
    {
        if (push.Data is null || node.Clock.GetUtcNow() - push.At > PushOutcome.Lifetime)
            return new(PushResult.Done);
        if (key.Box.Decrypt(push.Data) is not var (text, _))
            return new(PushResult.DeviceGone);
        var device = PushDevice.Decode(text);
        string? json;
        await _checks.WaitAsync(stop).ConfigureAwait(false);
        try
        {
            if (
                services.Find(new(device.Endpoint)) is null
                || !await content.IsSignedInAsync(device, stop).ConfigureAwait(false)
            )
                return new(PushResult.DeviceGone);
            json = await content.CreateAsync(push, device).ConfigureAwait(false);
        }
        finally
        {
            _checks.Release();
        }

        return json is null
            ? new(PushResult.Done)
            : await client.SendAsync(key, device, push.Room, json, stop).ConfigureAwait(false);
    }

    private void Report(string service, PushOutcome outcome)
    {
        var minute = Environment.TickCount64 / 60_000;
        var isRepeat = _warnedAt.TryGetValue(service, out var last) && last == minute;
        _warnedAt[service] = minute;
        var next = outcome.Result == PushResult.Failed ? "is retried for up to a day" : "is dropped";
        log.PushFailed(isRepeat ? LogLevel.Debug : LogLevel.Warning, service, next, outcome.Reason);
    }
}
