using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>
/// Somebody uses the chat page without a pointer: every step goes from where the one before left the focus.
/// </summary>
internal static class ChatByKeyboard
{
    private const int StepsMax = 30;

    private const string Focused = """
        () => {
          const at = document.activeElement.shadowRoot?.activeElement ?? document.activeElement;
          return [at.ariaLabel, at.title, at.textContent].filter(Boolean).join(' | ') || at.id;
        }
        """;

    public static async Task RunAsync(IBrowser browser)
    {
        var page = await browser.OpenChatAsync(0, "kim");
        var keys = page.Keyboard;
        await Expect(page.Locator("#room-name")).ToBeFocusedAsync();
        await keys.TypeAsync("by keys");
        await keys.PressAsync("Enter");
        await Expect(page.Locator("#ways [value=room]")).ToBeFocusedAsync(); // A typing error makes no room.
        await keys.PressAsync("Enter");
        await Expect(page.Locator("#text")).ToBeFocusedAsync();
        await keys.TypeAsync("first");
        await keys.PressAsync("Enter");
        await keys.TypeAsync("second");
        await keys.PressAsync("Enter");
        await Expect(page.Line("second")).ToBeVisibleAsync();

        await page.GoToAsync("second", back: true);
        await keys.PressAsync("ArrowUp");
        await Expect(page.Line("first")).ToBeFocusedAsync();
        await page.GoToAsync("React with 👍");
        await keys.PressAsync("Enter");
        await Expect(page.Line("first").Locator(".reactions")).ToHaveTextAsync("👍 1");
        await page.GoToAsync("Reply");
        await keys.PressAsync("Enter");
        await keys.TypeAsync("an answer");
        await keys.PressAsync("Enter");
        await Expect(page.Line("first").Locator(".replies")).ToHaveTextAsync("1 reply");
        await keys.PressAsync("Escape");
        await Expect(page.Locator("#text")).ToBeFocusedAsync();
        await keys.TypeAsync("third");
        await keys.PressAsync("Enter");
        await Expect(page.Line("third")).ToBeVisibleAsync();

        await keys.PressAsync("ArrowUp"); // In an empty field: what one said last.
        await Expect(page.Locator("#text")).ToHaveValueAsync("third");
        await keys.TypeAsync(", edited");
        await keys.PressAsync("Enter");
        await Expect(page.Line("third, edited")).ToBeVisibleAsync();
        await page.GoToAsync("third", back: true);
        await page.GoToAsync("Delete");
        await keys.PressAsync("Enter");
        await Expect(page.GetByText("Confirm delete")).ToBeFocusedAsync();
        await keys.PressAsync("Enter");
        await Expect(page.Line("third")).ToHaveCountAsync(0);
        await Expect(page.Locator("#log li[data-seq]:last-child")).ToBeFocusedAsync();

        await keys.PressAsync("Control+k");
        await page.GoToAsync("Search messages");
        await keys.TypeAsync("FIRS");
        await keys.PressAsync("Enter");
        await Expect(page.Locator("#found-facts")).ToHaveTextAsync("1 message");
        await keys.PressAsync("ArrowDown");
        await keys.PressAsync("Enter");
        await Expect(page.Line("first")).ToBeFocusedAsync();

        await page.GoToAsync("Invite somebody", back: true);
        await keys.PressAsync("Enter");
        await page.GoToAsync("Leave the room");
        await keys.PressAsync("Enter");
        await Expect(page.Locator("#room")).ToBeHiddenAsync();
        await Expect(page.Locator("#room-name")).ToBeFocusedAsync();
        await Expect(page.Room("by keys")).ToHaveCountAsync(0);
        await page.Context.CloseAsync();
        Console.WriteLine("somebody does everything by the keyboard");
    }

    /// <summary>Presses Tab until the focus is on what is called so, or says so.</summary>
    private static async Task GoToAsync(this IPage page, string name, bool back = false)
    {
        var passed = new List<string>();
        while (passed.Count < StepsMax)
        {
            await page.Keyboard.PressAsync(back ? "Shift+Tab" : "Tab");
            var here = await page.EvaluateAsync<string>(Focused);
            if (here.Contains(name, StringComparison.Ordinal))
                return;
            passed.Add(here);
        }
        Assert.Fail($"Tab does not come to '{name}', but to: {string.Join("; ", passed)}");
    }
}
