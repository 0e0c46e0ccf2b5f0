using ActorCluster.Commands;
using ActorCluster.Users;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Commands;

public sealed class SharedProfilesTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly TaskCompletionSource _answer = new();
    private readonly SharedProfiles _profiles;
    private int _loads;

    public SharedProfilesTests() => _profiles = new(_time);

    [Fact]
    public async Task Requests_share_a_load_until_it_is_too_old()
    {
        var requests = Enumerable.Range(0, 100).Select(_ => GetAsync("ann")).ToList();
        _answer.SetResult();

        Assert.All(await Task.WhenAll(requests), profiles => Assert.Equal("ann", Assert.Single(profiles).Id));
        await GetAsync("ann");
        Assert.Equal(1, _loads);
        _time.Advance(SharedProfiles.Lifetime);
        await GetAsync("ann");
        Assert.Equal(2, _loads);
    }

    [Fact]
    public async Task A_load_that_began_before_a_change_is_not_shared()
    {
        var before = GetAsync("ann");
        _profiles.Forget("ann");
        var after = GetAsync("ann");
        _answer.SetResult();

        await Task.WhenAll(before, after);
        Assert.Equal(2, _loads);
    }

    [Fact]
    public async Task Neither_a_failure_nor_an_unknown_user_is_remembered()
    {
        _answer.SetResult();

        await Assert.ThrowsAsync<TimeoutException>(() =>
            _profiles.GetAsync(["ann"], _ => throw new TimeoutException())
        );
        Assert.Empty(await _profiles.GetAsync(["ann"], _ => Task.FromResult<IReadOnlyList<UserProfile>>([])));
        Assert.Single(await GetAsync("ann"));
    }

    private Task<IReadOnlyList<UserProfile>> GetAsync(string user) => _profiles.GetAsync([user], async ids =>
        {
            Interlocked.Increment(ref _loads);
            await _answer.Task;
            return [.. ids.Select(id => new UserProfile(id, id))];
        });
}
