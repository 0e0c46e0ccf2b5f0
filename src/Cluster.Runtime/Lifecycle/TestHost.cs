using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Lifecycle;

/// <summary>
/// Recognizes a .NET host that is run by a test. A test sees neither the exit code nor the error stream, so a rejected
/// start must throw an exception there.
/// </summary>
/// <remarks>Registering an instance of this class as a service also marks a host as a test host.</remarks>
internal sealed class TestHost
{
    /// <summary>The type is loaded by name, because this package does not depend on ASP.NET Core.</summary>
    private const string WebServerTypeName =
        "Microsoft.AspNetCore.Hosting.Server.IServer, Microsoft.AspNetCore.Hosting.Server.Abstractions";

    /// <summary>
    /// Whether the host has an instance of this class among its services, or uses ASP.NET Core's test server.
    /// </summary>
    public static bool IsTestHost(IServiceProvider services) =>
        services.GetService<TestHost>() is not null
        || (
            Type.GetType(WebServerTypeName) is { } server
            && services.GetService(server)?.GetType().Namespace == "Microsoft.AspNetCore.TestHost"
        );

    /// <summary>
    /// Whether <c>WebApplicationFactory</c>, or a tool such as <c>dotnet ef</c>, has called the entry point on this
    /// thread.
    /// </summary>
    public static bool IsCallingEntryPoint() =>
        new StackTrace()
            .GetFrames()
            .Any(frame =>
                frame.GetMethod()?.DeclaringType?.FullName?.Contains(".HostFactoryResolver+", StringComparison.Ordinal)
                == true
            );
}
