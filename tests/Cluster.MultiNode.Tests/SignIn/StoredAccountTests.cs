using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Sample.SignIn;
using Microsoft.AspNetCore.Identity;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>Release 0.5.0 normalized only some letters and marks, and stored the others as they were typed.</summary>
public sealed class StoredAccountTests
{
    [Theory]
    [InlineData("\ubbfc\uc900", "\ubbfc\uc900", "\u1106\u1175\u11ab in jamo")]
    [InlineData("\u0645\u0651\u064e", "\u0645\u0651\u064e", "\u0645\u0651\u064e with shadda first")]
    [InlineData("\u0f43\u0f40", "\u0f43\u0f40", "\u212b is not \u00c5")]
    [InlineData("Zo\u00eb", "zoe", "caf\u00e9 au lait")]
    public async Task An_account_that_was_stored_as_typed_signs_in(string name, string skeleton, string password)
    {
        using var folder = new TestFolder();
        await using var server = await SignInServer.StartAsync(folder);
        var hash = server.Get<IPasswordHasher<Account>>().HashPassword(null!, password);
        server.Get<Accounts>().Add(new Account(name, hash, false));
        var service = server.Get<AccountService>();

        Assert.Equal(skeleton, Skeleton.Of(name));
        Assert.Equal(name, service.SignIn(new(name, password), "").Account?.Name);
        Assert.Null(service.SignIn(new(name, $"{password}!"), "").Account);
        Assert.Equal("NameTaken", service.Register(new(name, password), "", isOpen: true).Rejection?.Code);
    }
}
