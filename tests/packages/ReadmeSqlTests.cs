using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Server;
using Xunit;

namespace Tests;

/// <summary>run.sh adds this to the tests of a project that the template has made.</summary>
public sealed class ReadmeSqlTests(Site site) : IClassFixture<Site>
{
    [Fact]
    public async Task A_request_that_is_under_way_undoes_no_statement_of_the_readme()
    {
        await site.RegisterAsync("Ann", "ann@example.org");
        await site.RegisterAsync("Bob", "bob@example.org");
        var readme = await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "../../../../README.md"));
        var statements = Regex.Matches(
            readme,
            "^(INSERT|DELETE|UPDATE) [^;]+'(.+@example.org)'.*;",
            RegexOptions.Multiline
        );
        Assert.Equal(6, statements.Count);

        foreach (Match statement in statements)
        {
            await using var request = site.Services.CreateAsyncScope();
            var users = request.ServiceProvider.GetRequiredService<UserManager<IdentityUser>>();
            var loaded = await users.FindByEmailAsync(statement.Groups[2].Value);
            var database = request.ServiceProvider.GetRequiredService<Accounts>().Database;

            Assert.Equal(1, await database.ExecuteSqlRawAsync(statement.Value));

            if (statement.Groups[1].Value == "UPDATE")
                Assert.False((await users.UpdateAsync(loaded!)).Succeeded, statement.Value);
        }
    }
}
