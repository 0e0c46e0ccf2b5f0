using System.Text.Json;
using Microsoft.Playwright;

namespace ActorCluster.Media.Tests;

/// <summary>Whether everybody can read a page: light and dark, on a desk and on a phone, and by ear.</summary>
/// <remarks>The environment variable PAGE_PHOTOS names a folder for a picture of each state that is checked.</remarks>
internal static class ChatLooks
{
    private const string SeriousFindings = """
        async () => (await axe.run({ resultTypes: ['violations'], preload: false })).violations
          .filter(({ impact }) => ['serious', 'critical'].includes(impact))
          .flatMap(({ id, nodes }) => nodes.map(({ target, failureSummary }) => `${id} at ${target}: ${failureSummary}`))
        """;

    /// <summary>Resize observers adapt the layout just before a frame is painted, so no user sees it earlier.</summary>
    private const string NextPaint =
        "async () => { for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame); }";

    private static readonly string[] s_controls =
    [
        "button",
        "link",
        "textbox",
        "searchbox",
        "combobox",
        "checkbox",
        "dialog",
        "DisclosureTriangle",
        "list",
        "navigation",
        "region",
        "complementary",
    ];

    private static readonly string s_looks = ReadLooks();

    /// <summary>Installed by tests/browser/run.sh.</summary>
    private static readonly string s_axe = File.ReadAllText(
        Path.Combine(AppContext.BaseDirectory, "../../../../../node_modules/axe-core/axe.min.js")
    );

    /// <param name="page">As it is now.</param>
    /// <param name="what">What it shows.</param>
    /// <exception cref="Xunit.Sdk.XunitException">
    /// Something is hard to read, too wide or without a name, or axe-core has a serious finding.
    /// </exception>
    public static async Task LooksGoodAsync(this IPage page, string what)
    {
        var faults = new List<string>();
        await page.EvaluateAsync($"() => {{ if (!window.axe) {{ {s_axe} }} }}");
        foreach (var width in new[] { 390, 1_280 })
        {
            await page.SetViewportSizeAsync(width, 800);
            await page.EvaluateAsync(NextPaint);
            foreach (var scheme in new[] { ColorScheme.Dark, ColorScheme.Light })
            {
                await page.EmulateMediaAsync(new() { ColorScheme = scheme });
                string[] found =
                [
                    .. await page.EvaluateAsync<string[]>(s_looks),
                    .. await page.EvaluateAsync<string[]>(SeriousFindings),
                ];
                faults.AddRange(found.Select(fault => $"{what}, {width} px, {scheme}: {fault}"));
                if (Environment.GetEnvironmentVariable("PAGE_PHOTOS") is { Length: > 0 } folder)
                    await page.ScreenshotAsync(new() { Path = Path.Combine(folder, $"{what} {width} {scheme}.png") });
            }
        }
        var session = await page.Context.NewCDPSessionAsync(page);
        var tree = (await session.SendAsync("Accessibility.getFullAXTree"))!.Value.GetProperty("nodes");
        faults.AddRange(
            tree.EnumerateArray().Where(IsNameless).Select(node => $"{what}: a {Value(node, "role")} has no name")
        );
        await session.DetachAsync();
        if (faults.Count > 0)
            Assert.Fail(string.Join('\n', faults));
    }

    private static bool IsNameless(JsonElement node) =>
        !node.GetProperty("ignored").GetBoolean()
        && s_controls.Contains(Value(node, "role"))
        && string.IsNullOrWhiteSpace(Value(node, "name"));

    private static string? Value(JsonElement node, string property) =>
        node.TryGetProperty(property, out var found) && found.TryGetProperty("value", out var value)
            ? value.ToString()
            : null;

    private static string ReadLooks()
    {
        using var reader = new StreamReader(typeof(ChatLooks).Assembly.GetManifestResourceStream("looks.js")!);
        return reader.ReadToEnd();
    }
}
