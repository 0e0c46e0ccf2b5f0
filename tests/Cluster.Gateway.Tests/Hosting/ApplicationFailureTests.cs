using System.Globalization;
using System.Security.Cryptography;
using ActorCluster.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// <see cref="ClusterHost"/> lets the application's exceptions pass, although Kestrel and the configuration throw the
/// same types.
/// </summary>
public sealed class ApplicationFailureTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_number_that_cannot_be_read_while_building() =>
        await PassesAsync<FormatException>(_ =>
            TestApp.Builder(_folder, $"--Port={int.Parse("abc", CultureInfo.InvariantCulture)}").Build()
        );

    [Fact]
    public async Task A_missing_file_while_building() =>
        await PassesAsync<FileNotFoundException>(_ =>
            TestApp.Builder(_folder, File.ReadAllText(_folder.At("prompts.txt"))).Build()
        );

    [Fact]
    public async Task A_key_that_cannot_be_read_in_a_callback_of_Kestrel() =>
        await PassesAsync<CryptographicException>(_ =>
        {
            var builder = TestApp.Builder(_folder);
            builder.WebHost.ConfigureKestrel(_ => throw new CryptographicException("The vault has no key."));
            return builder.Build();
        });

    [Fact]
    public async Task An_IOException_of_a_hosted_service_after_the_node_has_started() =>
        await PassesAsync<IOException>(_ => WithService(new IOException("The price list download ended early.")));

    [Fact]
    public async Task A_timeout_of_a_hosted_service_is_not_taken_for_a_stop() =>
        await PassesAsync<TaskCanceledException>(_ =>
            WithService(new TaskCanceledException("The price list took too long."))
        );

    private WebApplication WithService(Exception failure)
    {
        var builder = TestApp.Builder(_folder);
        builder.Services.AddHostedService(_ => new PriceList(failure));
        return builder.Build();
    }

    private static async Task PassesAsync<T>(Func<string[], IHost> build)
        where T : Exception
    {
        var cause = await Assert.ThrowsAsync<T>(() => ClusterHost.RunAsync([], build));
        Assert.Contains(nameof(ApplicationFailureTests), cause.StackTrace!.Split(nameof(ClusterHost))[0]);
    }

    private sealed class PriceList(Exception failure) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => throw failure;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
