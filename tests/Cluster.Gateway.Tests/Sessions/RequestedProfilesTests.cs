namespace ActorCluster.Gateway.Tests;

public sealed class RequestedProfilesTests
{
    private readonly RequestedProfiles _described = new();

    [Fact]
    public void A_change_is_reported_once_for_each_question()
    {
        HashSet<string> changed = ["ann", "eve"];
        _described.Add(["ann", "bob"]);

        Assert.Equal(["ann"], _described.Take(changed));
        Assert.Empty(_described.Take(changed));
        _described.Add(["ann"]);
        Assert.Equal(["ann"], _described.Take(changed));
    }

    [Fact]
    public void The_newest_users_are_remembered_and_their_number_is_bounded()
    {
        var users = Enumerable.Range(0, 5_500).Select(number => $"u{number}").ToList();
        _described.Add(users);

        var remembered = _described.Take(users.ToHashSet());

        Assert.Empty(users.TakeLast(RequestedProfiles.GenerationSize).Except(remembered));
        Assert.InRange(remembered.Count, RequestedProfiles.GenerationSize, 2 * RequestedProfiles.GenerationSize);
    }
}
