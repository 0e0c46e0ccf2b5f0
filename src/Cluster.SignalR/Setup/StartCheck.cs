using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorCluster.SignalR;

/// <summary>Fails the start of an application whose hubs could only time out.</summary>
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

/// <summary>Reports all wrong options at once.</summary>
internal sealed class OptionsCheck : IValidateOptions<ClusterBackplaneOptions>
{
    public ValidateOptionsResult Validate(string? name, ClusterBackplaneOptions options) =>
        options.Faults().ToList() is { Count: > 0 } faults
            ? ValidateOptionsResult.Fail(faults.Select(fault => $"{nameof(ClusterBackplaneOptions)}.{fault}"))
            : ValidateOptionsResult.Success;
}
