using Microsoft.Extensions.Logging;

namespace ActorCluster.Testing;

/// <summary>
/// A logger that passes a node's log lines to <see cref="TestCluster.Notes"/>, for diagnosing failed tests.
/// </summary>
internal sealed class NodeLogCollector(string node, Action<string> addNote) : ILoggerProvider, ILogger
{
    public ILogger CreateLogger(string categoryName) => this;

    public void Dispose() { }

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
        // Remove the time, thread and address that Akka puts before each message, and the stack trace after the
        // message.
        var text = formatter(state, exception).Split('\n')[0];
        text = text[(text.LastIndexOf("][", StringComparison.Ordinal) + 1)..];
        addNote($"{node} {logLevel}: {text[..Math.Min(text.Length, 400)]} {exception?.Message}");
    }
}
