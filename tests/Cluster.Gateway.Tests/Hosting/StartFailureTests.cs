using System.Net;
using System.Net.Sockets;
using ActorCluster.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway.Tests;

/// <summary>The real exceptions of the configuration and of Kestrel.</summary>
public sealed class StartFailureTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("a.json", "{\n\"Secret\": \"S3cr3tPw\"\n\"Data\": 1}", "Line 3")]
    [InlineData(
        "a.json",
        "{\n\"Password\": topS3cr3tPw,\n\"Secret\": \"S3cr3tPw's\"}",
        "Line 2: '…' is an invalid JSON literal"
    )]
    [InlineData("a.ini", "Password S3cr3tPw", "Unrecognized line format")]
    [InlineData("a.json", null, "was not found")]
    public void A_broken_settings_file_is_named_without_its_passwords(string name, string? text, string cause)
    {
        var path = _folder.At(name);
        if (text is not null)
            File.WriteAllText(path, text);
        var sources =
            name == "a.ini"
                ? new ConfigurationBuilder().AddIniFile(path)
                : new ConfigurationBuilder().AddJsonFile(path);

        var line = StartFailure.Describe(Assert.ThrowsAny<Exception>(sources.Build));

        Assert.Matches($"^[^\n]*{name}.*{cause}.* Correct the settings.$", line);
        Assert.DoesNotContain("S3cr3tPw", line);
    }

    [Fact]
    public void A_content_root_that_does_not_exist_is_named()
    {
        var missing = Assert.ThrowsAny<Exception>(() =>
            WebApplication.CreateBuilder([$"--contentRoot={_folder.At("nowhere")}"])
        );

        Assert.Matches("nowhere.* does not exist", StartFailure.Describe(missing));
    }

    [Fact]
    public void A_switch_with_one_dash_is_named_without_its_value()
    {
        var sources = new ConfigurationBuilder().AddCommandLine(["-Cluster:Store:Postgres=Host=db;Password=S3cr3tPw"]);

        var line = StartFailure.Describe(Assert.ThrowsAny<Exception>(sources.Build));

        Assert.Contains("'-Cluster:Store:Postgres=…'", line);
        Assert.DoesNotContain("S3cr3tPw", line);
    }

    [Theory]
    [InlineData("http://127.0.0.1:TAKEN", "", "Give --urls another address")]
    [InlineData("8080", "", "Invalid url: '8080'. Correct --urls")]
    [InlineData("htp://127.0.0.1:0", "", "Unrecognized scheme")]
    [InlineData("https://127.0.0.1:0", "missing.pem", "such as those in Kestrel:Certificates")]
    [InlineData("https://127.0.0.1:0", "letter.pem", "such as those in Kestrel:Certificates")]
    public async Task What_Kestrel_rejects_is_named(string url, string certificate, string advice)
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        File.WriteAllText(_folder.At("letter.pem"), "This is a letter, not a certificate.");
        var builder = WebApplication.CreateSlimBuilder([
            $"--urls={url.Replace("TAKEN", $"{((IPEndPoint)taken.LocalEndpoint).Port}")}",
        ]);
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.Logging.ClearProviders();
        if (certificate != "")
            builder.Configuration["Kestrel:Certificates:Default:Path"] = builder.Configuration[
                "Kestrel:Certificates:Default:KeyPath"
            ] = _folder.At(certificate);
        await using var app = builder.Build();

        Assert.Contains(advice, StartFailure.Describe(await Assert.ThrowsAnyAsync<Exception>(() => app.StartAsync())));
    }
}
