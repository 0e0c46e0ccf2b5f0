using ActorCluster.Admin;

namespace ActorCluster.Tests.Admin;

/// <summary>What tool and control centre do; arguments are <c>name=value</c>.</summary>
internal static class AsOperator
{
    public static Task<Outcome> TryAsync(this TestNode node, string action, params string[] arguments) =>
        node.Get<IOperator>().ActAsync("olga", action, Of(arguments));

    public static async Task DoAsync(this TestNode node, string action, params string[] arguments)
    {
        var outcome = await node.TryAsync(action, arguments);
        Assert.True(outcome.Done, outcome.Reason);
    }

    /// <summary>Returns when all these nodes go by it.</summary>
    public static async Task SetAsync(this TestNode[] nodes, params string[] settings)
    {
        await nodes[0].DoAsync("settings", settings);
        var version = (long)(await nodes[0].Get<IOperator>().ViewAsync("settings", AdminArguments.Empty))["version"]!;
        await TestCluster.UntilAsync(
            $"all have version {version}",
            () => nodes.Select(n => n.Status.Settings.Version),
            found => found.All(one => one == version)
        );
    }

    /// <summary>Some columns of a table, a line for each row.</summary>
    public static async Task<List<string>> SeeAsync(
        this TestNode node,
        string table,
        string columns,
        params string[] arguments
    ) =>
        [
            .. (await node.Get<IOperator>().ViewAsync(table == "rooms" ? table : "overview", Of(arguments)))[table]!
                .AsArray()
                .Select(row => string.Join(' ', columns.Split(' ').Select(column => $"{row![column]}")).Trim()),
        ];

    /// <summary>Waits for a row that begins so.</summary>
    public static Task ShowsAsync(this TestNode node, string table, string columns, string row) =>
        TestCluster.UntilAsync<List<string>>(
            $"{table} has '{row}'",
            () => node.SeeAsync(table, columns),
            rows => rows.Exists(r => r.StartsWith(row, StringComparison.Ordinal)),
            TimeSpan.FromSeconds(30)
        );

    private static AdminArguments Of(string[] arguments) =>
        new(arguments.Select(a => a.Split('=', 2)).ToDictionary(a => a[0], a => a.ElementAtOrDefault(1)));
}
