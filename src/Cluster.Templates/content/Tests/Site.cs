using System.Text.RegularExpressions;
using ActorCluster.Gateway;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Server;

namespace Tests;

/// <summary>The whole server in memory, with a temporary database.</summary>
public class Site : WebApplicationFactory<Accounts>
{
    public const string Password = "only for this test";

    /// <summary>Posts a form with an antiforgery token, as a browser would, and follows redirects.</summary>
    public static async Task<HttpResponseMessage> SubmitAsync(HttpClient browser, string path, object? fields = null)
    {
        var page = await browser.GetStringAsync("/Account/Login");
        var form = (fields?.GetType().GetProperties() ?? []).ToDictionary(
            one => one.Name,
            one => $"{one.GetValue(fields)}"
        );
        form["__RequestVerificationToken"] = Regex.Match(page, "VerificationToken.*? value=\"(.+?)\"").Groups[1].Value;
        return (await browser.PostAsync(path, new FormUrlEncodedContent(form))).EnsureSuccessStatusCode();
    }

    public async Task<HttpClient> RegisterAsync(string name, string email, string? code = null)
    {
        var browser = CreateClient();
        await SubmitAsync(
            browser,
            "/Account/Register",
            new
            {
                name,
                email,
                code,
                Password,
                repeated = Password,
            }
        );
        return browser;
    }

    public async Task<HttpClient> LogInAsync(string email, string password = Password)
    {
        var browser = CreateClient();
        await SubmitAsync(browser, "/Account/Login", new { email, password });
        return browser;
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder) => builder.UseTemporaryCluster();
}
