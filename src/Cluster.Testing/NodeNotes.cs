using Microsoft.Extensions.Logging;

namespace ActorCluster.Testing;

/// <summary>Takes down what nodes log, for whoever has to find out why a test failed.</summary>
internal sealed class NodeNotes(string node, Action<string> note) : ILoggerProvider, ILogger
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
        // Akka puts the time, its thread and its address before each line, and a stack behind it.
        var text = formatter(state, exception).Split('\n')[0];
        text = text[(text.LastIndexOf("][", StringComparison.Ordinal) + 1)..];
        note($"{node} {logLevel}: {text[..Math.Min(text.Length, 400)]} {exception?.Message}");
    }
}
