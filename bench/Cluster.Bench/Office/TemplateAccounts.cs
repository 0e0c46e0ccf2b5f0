using System.Collections.Concurrent;
using System.Net;
using System.Text.RegularExpressions;
using ActorCluster.Storage;
using Microsoft.AspNetCore.Identity;

namespace ActorCluster.Bench.Office;

/// <summary>Accounts in an application that was made from the template.</summary>
internal static partial class TemplateAccounts
{
    private const string Password = "the benchmark's password";

    /// <summary>Creates an account for each id, logs each in on the real page, and returns their cookies.</summary>
    public static async Task<IDictionary<string, string>> LogInAsync(StoreAddress store, Uri node, List<string> users)
    {
        await CreateAsync(store, users).ConfigureAwait(false);
        using var http = new HttpClient(new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false });
        var login = new Uri(node, "/Account/Login");
        using var page = await http.GetAsync(login).ConfigureAwait(false);
        var token = FormToken().Match(await page.Content.ReadAsStringAsync().ConfigureAwait(false)).Groups[1].Value;
        http.DefaultRequestHeaders.Add("Cookie", CookiesOf(page));
        ConcurrentDictionary<string, string> cookies = [];
        await Parallel
            .ForEachAsync(users, async (user, cancel) =>
            {
                using var form = new FormUrlEncodedContent([
                    new("Email", $"{user}@example.com"),
                    new("password", Password),
                    new("__RequestVerificationToken", token),
                ]);
                using var answer = await http.PostAsync(login, form, cancel).ConfigureAwait(false);
                cookies[user] =
                    answer.StatusCode == HttpStatusCode.Redirect
                        ? CookiesOf(answer)
                        : throw new InvalidOperationException($"The login of {user} ended with {answer.StatusCode}.");
            })
            .ConfigureAwait(false);
        return cookies;
    }

    /// <summary>Registering would give each account a random id, which the stored history does not have.</summary>
    private static async Task CreateAsync(StoreAddress store, List<string> users)
    {
        var insert = $"""
            INSERT INTO {store.Table("\"AspNetUsers\"")}(
                "Id", "UserName", "NormalizedUserName", "Email", "NormalizedEmail", "PasswordHash", "SecurityStamp",
                "ConcurrencyStamp", "EmailConfirmed", "PhoneNumberConfirmed", "TwoFactorEnabled", "LockoutEnabled",
                "AccessFailedCount")
            VALUES(@id, @id, upper(@id), @email, upper(@email), @hash, @id, @id, FALSE, FALSE, FALSE, TRUE, 0)
            """;
        var hash = new PasswordHasher<string>().HashPassword("", Password);
        await using var connection = new StoreConnection(store);
        await connection
            .TransactAsync(db =>
                db.RunAllAsync(
                    users.Select(id => new StoreStatement(
                        insert,
                        ("id", id),
                        ("email", $"{id}@example.com"),
                        ("hash", hash)
                    ))
                )
            )
            .ConfigureAwait(false);
    }

    private static string CookiesOf(HttpResponseMessage answer) =>
        string.Join("; ", answer.Headers.GetValues("Set-Cookie").Select(cookie => cookie.Split(';')[0]));

    [GeneratedRegex("__RequestVerificationToken[^>]*value=\"([^\"]+)")]
    private static partial Regex FormToken();
}
