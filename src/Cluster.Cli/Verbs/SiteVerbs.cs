using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Cli.Sites;
using ActorCluster.Common;

namespace ActorCluster.Cli.Verbs;

/// <summary>
/// The verbs <c>mirror</c> and <c>farm</c>. They write the configuration for servers that share one address (see
/// <see cref="SitePlan"/>), and contact no machine.
/// </summary>
internal static class SiteVerbs
{
    private static readonly Argument<string> s_folder = new("FOLDER")
    {
        Description = "A new folder, which gets a subfolder for each host.",
    };

    private static readonly Option<string[]> s_servers = new("--servers")
    {
        Description = "The servers, each as ADDRESS or NAME=ADDRESS, separated by commas.",
        Required = true,
        AllowMultipleArgumentsPerToken = true,
    };

    private static readonly Option<string> s_witness = new("--witness")
    {
        Description = "The third machine, as ADDRESS or NAME=ADDRESS. It breaks ties between the servers.",
        Required = true,
    };

    private static readonly Option<string> s_address = new("--address")
    {
        Description = "A free IP address in the servers' network, to which clients connect.",
        Required = true,
    };

    private static readonly Option<string> s_site = new("--site")
    {
        Description = "The DNS name of --address, if it has one.",
    };
    private static readonly Option<string> s_secret = new("--secret-file")
    {
        Description = "A file with the secret of an existing cluster.",
    };

    private static readonly Option<string> s_balance = new("--balance")
    {
        Description =
            "Spreads clients over the nodes by 'connection' or by their 'address'. "
            + "A farm's default is connection; a mirror's is that one node gets all.",
    };

    public static IEnumerable<Command> Create()
    {
        var mirror = new Command(
            "mirror",
            "Writes the configuration for two servers that mirror the database, and their witness."
        )
        {
            s_folder,
            s_servers,
            s_witness,
            s_address,
            s_site,
            s_secret,
            s_balance,
        };
        mirror.SetAction(parseResult =>
            Run(parseResult, ParsePlan(parseResult, parseResult.GetRequiredValue(s_witness)))
        );
        var farm = new Command(
            "farm",
            "Writes the configuration for two or more servers that share one address and use one PostgreSQL."
        )
        {
            s_folder,
            s_servers,
            s_address,
            StoreOption.Store,
            s_site,
            s_secret,
            s_balance,
        };
        farm.SetAction(parseResult =>
        {
            var plan = ParsePlan(parseResult, witness: null);
            Run(
                parseResult,
                plan with
                {
                    Balance = plan.Balance ?? Balance.Connection,
                    Postgres = StoreOption.GetPostgres(parseResult),
                }
            );
        });
        return [mirror, farm];
    }

    private static SitePlan ParsePlan(ParseResult parseResult, string? witness) =>
        SitePlan.Parse(
            parseResult.GetRequiredValue(s_servers),
            witness,
            parseResult.GetRequiredValue(s_address),
            parseResult.GetValue(s_site)
        ) with
        {
            Balance = parseResult.GetValue(s_balance)?.Trim().ToLowerInvariant() switch
            {
                null => null,
                "connection" => Balance.Connection,
                "address" => Balance.Address,
                var other => throw new RejectionException($"--balance is '{other}'; give connection or address."),
            },
        };

    private static void Run(ParseResult parseResult, SitePlan plan)
    {
        var secret = parseResult.GetValue(s_secret) is { } file
            ? SecretFiles.Read("--secret-file", file)
            : SiteFiles.NewSecret();
        var folder = parseResult.GetRequiredValue(s_folder);
        try
        {
            Write(plan, secret, folder);
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new RejectionException($"{folder} cannot be written: {cause.Message}");
        }

        var hosts = Output.List(
            plan.Hosts.Select(host => new JsonObject
            {
                ["name"] = host.Name,
                ["address"] = $"{host.Address}",
                ["folder"] = Path.Combine(folder, host.Name),
            })
        );
        Output
            .For(parseResult)
            .Show(new JsonObject { ["url"] = $"https://{plan.Site}", ["hosts"] = hosts }, printer =>
            {
                printer.Table("hosts", hosts);
                printer.Line("Copy each folder to its host, and run there as root: sh install.sh");
                printer.Line($"Keep {folder} safe. It has the passwords and keys, which a replaced host needs again.");
            });
    }

    private static void Write(SitePlan plan, string secret, string folder)
    {
        if (Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any())
            throw new RejectionException(
                $"{folder} is not empty. Specify a new folder, because each run makes new passwords and keys."
            );
        using var authority = new SiteAuthority(DateTimeOffset.UtcNow);
        var files = new SiteFiles(plan, authority, secret);
        foreach (var host in plan.Hosts)
        {
            var hostFolder = PrivateFolder.Create(Path.Combine(folder, host.Name));
            foreach (var (name, text) in files.GenerateFor(host))
                File.WriteAllText(Path.Combine(hostFolder, name), text);
        }
    }
}
