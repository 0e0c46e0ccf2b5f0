using Microsoft.Extensions.Logging.Console;

namespace ActorCluster.Sample;

/// <summary>The defaults of the sample's log, which the settings under <c>Logging:Console</c> override.</summary>
internal static class SampleLog
{
    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ss.fff'Z'";

    public static void AddSampleConsole(this ILoggingBuilder logging, IConfiguration configuration)
    {
        var given = configuration.GetSection("Logging:Console:FormatterOptions");
        logging.Services.Configure<ConsoleLoggerOptions>(console =>
            console.FormatterName ??= ConsoleFormatterNames.Simple
        );
        logging.Services.Configure<JsonConsoleFormatterOptions>(json => Apply(json, TimeFormat));
        logging.Services.Configure<SimpleConsoleFormatterOptions>(simple =>
        {
            simple.SingleLine = true;
            Apply(simple, $"{TimeFormat} ");
        });

        void Apply(ConsoleFormatterOptions options, string timeFormat)
        {
            options.TimestampFormat = timeFormat;
            options.UseUtcTimestamp = true;
            given.Bind(options);
        }
    }
}
