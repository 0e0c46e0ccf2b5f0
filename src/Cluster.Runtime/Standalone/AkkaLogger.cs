using ActorCluster.Membership;
using Akka.Event;
using Microsoft.Extensions.Logging;
using LogLevel = Microsoft.Extensions.Logging.LogLevel;

namespace ActorCluster.Standalone;

/// <summary>
/// Adapts <see cref="ILogger"/> to Akka's log, for an actor system without a .NET host. Setting keys in the messages
/// are rewritten to their HOCON names.
/// </summary>
internal sealed class AkkaLogger(ILoggingAdapter log) : ILogger
{
    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Information;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        var line = StandaloneOptions.WithHoconKeys(formatter(state, exception));
        if (logLevel >= LogLevel.Error)
            log.Error(exception, "{0}", line);
        else if (logLevel == LogLevel.Warning)
            log.Warning("{0}", line);
        else
            log.Info("{0}", line);
    }
}
