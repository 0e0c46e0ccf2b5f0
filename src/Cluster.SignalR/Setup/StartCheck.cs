using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorCluster.SignalR;

/// <summary>
/// Fails the application's start if no actor system runs the backplane, because every hub call would then time out.
/// </summary>
internal sealed class StartCheck(Backplane backplane) : IHostedLifecycleService
{
    public Task StartedAsync(CancellationToken cancellationToken) =>
        backplane.IsAttached
            ? Task.CompletedTask
            : throw new InvalidOperationException(
                "AddClusterBackplane() needs an actor system: call WithClusterBackplane() inside AddAkka."
            );

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}

/// <summary>Validates the backplane's options, and reports all errors at once.</summary>
internal sealed class OptionsCheck : IValidateOptions<ClusterBackplaneOptions>
{
    public ValidateOptionsResult Validate(string? name, ClusterBackplaneOptions options) =>
        options.Validate().ToList() is { Count: > 0 } errors
            ? ValidateOptionsResult.Fail(errors.Select(error => $"{nameof(ClusterBackplaneOptions)}.{error}"))
            : ValidateOptionsResult.Success;
}
