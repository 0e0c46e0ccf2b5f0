using System.Diagnostics;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Hosting;

/// <summary>
/// Converts the startup exceptions of Kestrel, of configuration sources and of the log's settings into a one-line
/// message for the operator.
/// </summary>
/// <remarks>
/// The source of an exception is found from its stack trace, because an application may throw the same exception types.
/// </remarks>
internal static partial class StartFailure
{
    /// <summary>
    /// Returns the cause and its fix; null for any other exception, such as one from the application.
    /// </summary>
    public static string? Describe(Exception cause)
    {
        if (ThrowerOf(cause) is not { } thrower)
            return null;
        var assembly = thrower.Assembly.GetName().Name ?? "";
        if (assembly.StartsWith("Microsoft.Extensions.Configuration", StringComparison.Ordinal))
            return DescribeConfigurationError(cause);
        if (cause is DirectoryNotFoundException && assembly == "Microsoft.Extensions.FileProviders.Physical")
            return $"The folder {cause.Message} does not exist. "
                + "Create it, or correct the setting that names it, such as --contentRoot.";
        if (cause is ArgumentException { ParamName: "contentRootPath" } && assembly == "Microsoft.AspNetCore.Hosting")
            return $"{cause.Message.Split(" (Parameter")[0]} Create it, or correct --contentRoot.";
        if (assembly.StartsWith("Microsoft.Extensions.Logging", StringComparison.Ordinal))
            return DescribeLoggingError(cause, thrower);
        var isKestrel =
            assembly.StartsWith("Microsoft.AspNetCore.Server.Kestrel", StringComparison.Ordinal)
            || thrower.FullName == "Microsoft.AspNetCore.Http.BindingAddress";
        return isKestrel ? DescribeKestrelError(cause) : null;
    }

    /// <summary>Returns the type of the innermost stack frame outside the base class library.</summary>
    private static Type? ThrowerOf(Exception cause) =>
        new StackTrace(cause)
            .GetFrames()
            .Select(frame => frame.GetMethod()?.DeclaringType)
            .FirstOrDefault(type =>
                type?.Assembly.GetName().Name?.StartsWith("System.", StringComparison.Ordinal) == false
            );

    private static string? DescribeConfigurationError(Exception cause)
    {
        if (
            cause
            is not (InvalidDataException or FormatException or FileNotFoundException or DirectoryNotFoundException)
        )
            return null;
        var detail = "";
        if (cause.GetBaseException() is JsonException { LineNumber: { } line } json)
            detail = $" Line {line + 1}: {json.Message.Split(" LineNumber:")[0]}";
        else if (cause.InnerException is { } inner)
            detail = $" {inner.Message}";
        return QuotedInput().Replace($"{cause.Message}{detail} Correct the settings.", "…").ReplaceLineEndings(" ");
    }

    /// <summary>Only the classes that read settings count, because a wrong call of a logger throws there too.</summary>
    private static string? DescribeLoggingError(Exception cause, Type thrower)
    {
        var message = cause.Message.ReplaceLineEndings(" ");
        if (thrower.Name == "LoggerFilterConfigureOptions")
            return $"{message} A level in Logging must be one of {string.Join(", ", Enum.GetNames<LogLevel>())}.";
        var isBinder = new StackTrace(cause)
            .GetFrames()
            .Select(frame => frame.GetMethod()?.DeclaringType?.Namespace)
            .Contains("Microsoft.Extensions.Configuration.Binder.SourceGeneration");
        return isBinder ? $"{message} Correct the settings in Logging." : null;
    }

    private static string? DescribeKestrelError(Exception cause)
    {
        var message = cause.Message.ReplaceLineEndings(" ").TrimEnd('.');
        return cause switch
        {
            FileNotFoundException
            or DirectoryNotFoundException
            or UnauthorizedAccessException
            or CryptographicException => $"The node cannot start: {message}. "
                + "Check the files that its settings name, such as those in Kestrel:Certificates.",
            IOException or SocketException => $"The node cannot listen for clients: {message}. "
                + "Give --urls another address, or stop the process that listens there.",
            FormatException or InvalidOperationException and not ObjectDisposedException =>
                $"The web server cannot start: {message}. Correct --urls, or the settings in Kestrel.",
            _ => null,
        };
    }

    /// <summary>
    /// Matches the input that the JSON, INI and command-line parsers quote in their errors. It is removed because it
    /// may contain a password.
    /// </summary>
    [GeneratedRegex(
        @"(?<=Line \d+: ').*(?=' is an invalid JSON literal)|(?<=line format: ').*(?=')|(?<=switch '[^=']*=).*(?=')",
        RegexOptions.Singleline
    )]
    private static partial Regex QuotedInput();
}
