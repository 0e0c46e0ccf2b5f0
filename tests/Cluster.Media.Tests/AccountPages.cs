using System.IO.Compression;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>An admin with a German browser makes an account, whose user has a Japanese one.</summary>
internal static class AccountPages
{
    private const string Chosen = "correct horse battery";

    /// <param name="browser">Before one node.</param>
    /// <param name="ann">The chat page of another user.</param>
    public static async Task RunAsync(IBrowser browser, IPage ann)
    {
        var admin = await OpenAsync(browser, "de-AT", "/?user=operator");
        await admin.GetByRole(AriaRole.Link, new() { Name = "Kontrollzentrum" }).ClickAsync();
        await admin.ReadsAsync("#summary", "1 von 1 Knoten");
        await admin.GetByRole(AriaRole.Link, new() { Name = "Benutzer", Exact = true }).ClickAsync();
        await admin.FillAsync("#name", "ｔａｒｏ");
        await admin.PressAsync("#name", "Enter");
        var given = await HandedOverAsync(admin);
        await admin.LooksGoodAsync("the users");

        var taro = await OpenAsync(browser, "ja", "/account.html");
        await SignInAsync(taro, "wrong password");
        await taro.ReadsAsync("#notice", "名前またはパスワードが違います。");
        await SignInAsync(taro, given);
        await taro.FillAsync("#display-name", "山田太郎");
        await taro.PressAsync("#display-name", "Enter");
        await taro.ReadsAsync("#notice", "表示名を保存しました。");
        var phone = await OpenAsync(browser, "fr-CA", "/");
        await SignInAsync(phone, given);
        await phone.ReadsAsync("#connection", "山田太郎");
        await taro.ReloadAsync();
        await Expect(taro.Locator("#sessions li")).ToHaveCountAsync(2);
        await taro.LooksGoodAsync("an account");

        await ann.FillAsync("#room-name", "山田");
        await ann.ClickAsync("#suggested button");
        await Expect(ann.Locator("#title")).ToHaveTextAsync("山田太郎");
        await ann.SayAsync("Welcome");
        await phone.ChooseAsync("ann");
        await phone.SayAsync("Thank you");
        await Expect(ann.Line("Thank you")).ToBeVisibleAsync();
        await phone.LooksGoodAsync("the chat in French");

        await phone.FillAsync("#wanted", "Welcome");
        await phone.PressAsync("#wanted", "Enter");
        await phone.ReadsAsync("#found-facts", "1 message");
        await phone.ClickAsync("#filters summary");
        await phone.FillAsync("#author", "taro");
        await phone.Locator("#author").BlurAsync();
        await phone.ReadsAsync("#found-facts", "Aucun résultat");

        await taro.FillAsync("#password", given);
        foreach (var field in (string[])["#new-password", "#repeated"])
            await taro.FillAsync(field, Chosen);
        await taro.PressAsync("#repeated", "Enter");
        await phone.ReadsAsync("#connection", "Se reconnecter");

        await admin
            .Locator("#users li", new() { HasText = "taro" })
            .GetByRole(AriaRole.Button, new() { Name = "Sperren" })
            .ClickAsync();
        await admin.AgreeAsync();
        await admin.ReadsAsync("#users", "gesperrt");
        await taro.ReloadAsync();
        await SignInAsync(taro, Chosen);
        await taro.ReadsAsync("#notice", "このアカウントはロックされています。");
        await Expect(taro.Locator("html")).ToHaveAttributeAsync("lang", "ja");
        await ExportAndEraseAsync(admin);
        await Expect(ann.Line("Thank you")).ToHaveCountAsync(0);
        Console.WriteLine(
            "an account is made, renamed, given a password, locked and erased, in German, French and Japanese"
        );
    }

    private static async Task ExportAndEraseAsync(IPage admin)
    {
        var account = admin.Locator("#users li", new() { HasText = "taro" });
        var export = await admin.RunAndWaitForDownloadAsync(() => account.GetByText("Daten exportieren").ClickAsync());
        using (var zip = await ZipFile.OpenReadAsync(await export.PathAsync()))
            Assert.Contains(zip.Entries, entry =>
                new StreamReader(entry.Open()).ReadToEnd().Contains("Thank you", StringComparison.Ordinal)
            );
        await account.GetByText("Daten löschen").ClickAsync();
        await admin.AgreeAsync();
        await Expect(admin.Locator("#notice")).ToContainTextAsync("sind gelöscht", new() { Timeout = 30_000 });
    }

    private static async Task<string> HandedOverAsync(IPage admin)
    {
        await Expect(admin.Locator("#given")).ToBeVisibleAsync();
        var password = await admin.InputValueAsync("#given");
        await admin.Keyboard.PressAsync("Escape");
        return password;
    }

    private static async Task SignInAsync(IPage page, string password)
    {
        await page.FillAsync("#name", "taro");
        await page.FillAsync("#password", password);
        await page.ClickAsync("#send");
    }

    private static async Task<IPage> OpenAsync(IBrowser browser, string locale, string path)
    {
        var page = await (await browser.NewContextAsync(new() { Locale = locale })).NewPageAsync();
        page.PageError += (_, error) => Console.WriteLine($"{locale}: {error}");
        await page.GotoAsync(SampleNodes.UrlOf(0) + path);
        return page;
    }
}
