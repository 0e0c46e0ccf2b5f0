using System.Diagnostics;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace ActorCluster.Hosting;

/// <summary>Turns the exceptions of Kestrel and of the configuration's sources into one line for the operator.</summary>
/// <remarks>The type of an exception does not tell whose it is, since an application throws the same types. Its stack trace does.</remarks>
internal static partial class StartFailure
{
    /// <summary>The cause and its fix; null for any other exception, such as one of the application.</summary>
    public static string? Describe(Exception cause)
    {
        if (ThrowerOf(cause) is not { } thrower)
            return null;
        var assembly = thrower.Assembly.GetName().Name ?? "";
        if (assembly.StartsWith("Microsoft.Extensions.Configuration", StringComparison.Ordinal))
            return OfConfiguration(cause);
        if (cause is DirectoryNotFoundException && assembly == "Microsoft.Extensions.FileProviders.Physical")
            return $"The folder {cause.Message} does not exist. Create it, or correct the setting that names it, such as --contentRoot.";
        var isKestrel =
            assembly.StartsWith("Microsoft.AspNetCore.Server.Kestrel", StringComparison.Ordinal)
            || thrower.FullName == "Microsoft.AspNetCore.Http.BindingAddress";
        return isKestrel ? OfKestrel(cause) : null;
    }

    /// <summary>The innermost caller outside the base class library.</summary>
    private static Type? ThrowerOf(Exception cause) =>
        new StackTrace(cause)
            .GetFrames()
            .Select(frame => frame.GetMethod()?.DeclaringType)
            .FirstOrDefault(type =>
                type?.Assembly.GetName().Name?.StartsWith("System.", StringComparison.Ordinal) == false
            );

    private static string? OfConfiguration(Exception cause)
    {
        if (
            cause
            is not (InvalidDataException or FormatException or FileNotFoundException or DirectoryNotFoundException)
        )
            return null;
        var where =
            cause.GetBaseException() is JsonException { LineNumber: { } line } json
                ? $" Line {line + 1}: {json.Message.Split(" LineNumber:")[0]}"
            : cause.InnerException is { } inner ? $" {inner.Message}"
            : "";
        return QuotedInput().Replace($"{cause.Message}{where} Correct the settings.", "…").ReplaceLineEndings(" ");
    }

    private static string? OfKestrel(Exception cause)
    {
        var message = cause.Message.ReplaceLineEndings(" ").TrimEnd('.');
        return cause switch
        {
            FileNotFoundException
            or DirectoryNotFoundException
            or UnauthorizedAccessException
            or CryptographicException =>
                $"The node cannot start: {message}. Check the files that its settings name, such as those in Kestrel:Certificates.",
            IOException or SocketException =>
                $"The node cannot listen for clients: {message}. Give --urls another address, or stop what listens there.",
            FormatException or InvalidOperationException and not ObjectDisposedException =>
                $"The web server cannot start: {message}. Correct --urls, or the settings in Kestrel.",
            _ => null,
        };
    }

    /// <summary>Where the parsers of JSON, INI files and the command line quote their input, which may hold a password.</summary>
    [GeneratedRegex(
        @"(?<=Line \d+: ').*(?=' is an invalid JSON literal)|(?<=line format: ').*(?=')|(?<=switch '[^=']*=).*(?=')",
        RegexOptions.Singleline
    )]
    private static partial Regex QuotedInput();
}
