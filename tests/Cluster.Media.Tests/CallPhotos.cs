using Microsoft.Playwright;
using static ActorCluster.Media.Tests.CallSteps;

namespace ActorCluster.Media.Tests;

/// <summary>Pictures of the conference page for the docs. Its cameras and its screen show drawings.</summary>
internal static class CallPhotos
{
    private const string Drawings = """
        const drawn = (width, height, draw) => {
          const canvas = Object.assign(document.createElement('canvas'), { width, height });
          const pen = canvas.getContext('2d');
          const fill = (colour, path) => { pen.fillStyle = colour; pen.fill(new Path2D(path)); };
          setInterval(() => draw(pen, fill), 200);
          return canvas.captureStream();
        };
        const ask = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
        navigator.mediaDevices.getUserMedia = async wanted => !wanted.video ? ask(wanted) : drawn(640, 360, (pen, fill) => {
          const [wall, shirt, skin, hair, isLong] = look;
          fill(wall, 'M0 0H640V360H0Z');
          fill('#ffffff55', 'M50 40h130v150h-130ZM480 120h120v10h-120ZM500 70h16v50h-16ZM522 80h16v40h-16Z');
          if (isLong) fill(hair, 'M236 150a84 90 0 0 1 168 0l10 130h-188Z');
          fill(shirt, 'M170 360c10-85 70-100 150-100s140 15 150 100Z');
          fill(skin, 'M294 215h52v50a26 20 0 0 1-52 0ZM252 155a68 78 0 1 1 0 1Z');
          fill(hair, 'M246 160c-14-125 162-125 148 0c-8-30-18-44-34-52c-40 22-92 8-114 52Z');
          fill('#2b2220', 'M288 162a6 7 0 1 1 0 1ZM340 162a6 7 0 1 1 0 1ZM298 194q22 24 44 0q-22 10-44 0Z');
        });
        navigator.mediaDevices.getDisplayMedia = async () => drawn(1280, 720, (pen, fill) => {
          const write = (text, x, y, font, colour) => { Object.assign(pen, { font, fillStyle: colour }); pen.fillText(text, x, y); };
          fill('#fbfcfe', 'M0 0H1280V720H0Z');
          write('Launch plan', 90, 135, 'bold 64px sans-serif', '#16233f');
          [['Design', 0, 3, '#7c5cd6'], ['Build', 2, 5, '#2459c4'], ['Test', 5, 3, '#14897a'], ['Release', 8, 2, '#e08a1e']].forEach(([task, from, weeks, colour], i) => {
            write(task, 90, 275 + i * 105, '36px sans-serif', '#4f5761');
            fill('#d5dbe6', `M290 ${232 + i * 105}h900v62h-900Z`);
            fill(colour, `M${290 + from * 90} ${232 + i * 105}h${weeks * 90}v62h${-weeks * 90}Z`);
          });
        });
        """;

    private static readonly (string Name, string Look)[] s_team =
    [
        ("Mara", "'#b7d3e8', '#c2513f', '#f0c6a4', '#6b3f22', true"),
        ("Amir", "'#e9d6b4', '#27557d', '#c68e63', '#201a18', false"),
        ("Zoë", "'#c5dfc6', '#6b4a9c', '#8a5a3c', '#1c1514', true"),
        ("Jonas", "'#dccbe6', '#2e7a63', '#f3cfb2', '#c99a4b', false"),
    ];

    public static async Task TakeAsync(IBrowser browser, string folder)
    {
        List<IPage> pages = [];
        foreach (var (name, look) in s_team)
            pages.Add(
                await (
                    await browser.OpenCallAsync(
                        AddressOf(0, name, "Launch review"),
                        $"const look = [{look}];{Drawings}"
                    )
                ).JoinCallAsync()
            );
        var (mara, amir, zoe, jonas) = (pages[0], pages[1], pages[2], pages[3]);
        await zoe.ClickAsync("#screen");
        await jonas.ClickAsync("#hand");
        foreach (var page in (IPage[])[amir, jonas])
            await page.ClickAsync("#mute");
        foreach (
            var (page, text) in new[]
            {
                (amir, "Testing is **on schedule** 🎉"),
                (jonas, "資料はあとで共有します。"),
                (mara, "Then we release on Thursday."),
            }
        )
        {
            await page.ClickAsync("#show-chat");
            await page.SayAsync(text);
        }
        await mara.SetViewportSizeAsync(1_440, 680);
        await mara.SeesAsync("Zoë", "screen");
        foreach (var (name, _) in s_team)
            await mara.SeesAsync(name);
        await Task.Delay(TimeSpan.FromSeconds(12)); // The encoders sharpen their pictures.
        await mara.ScreenshotAsync(new() { Path = Path.Combine(folder, "conference.png") });
        await mara.ClickAsync("#show-chat");
        await mara.SetViewportSizeAsync(390, 700);
        await Task.Delay(TimeSpan.FromSeconds(1));
        await mara.ScreenshotAsync(new() { Path = Path.Combine(folder, "conference-phone.png") });
    }
}
