namespace ActorCluster.Media.Tests;

public sealed class PagesTests(ITestOutputHelper log)
{
    [Fact]
    public Task A_conference_on_the_page_goes_on_when_the_node_that_carries_it_is_killed() =>
        PassesAsync("pages", "pictures again");

    [Fact]
    public Task People_check_their_devices_share_a_screen_admit_a_guest_meet_again_and_hold_a_webinar() =>
        PassesAsync("call", "off the stage");

    [Fact]
    public Task People_chat_on_the_page_and_go_on_when_a_node_is_killed() =>
        PassesAsync("chat", "goes on at another node");

    [Fact]
    public Task People_find_rooms_and_colleagues_and_manage_their_accounts_in_their_language() =>
        PassesAsync("everyday", "Japanese");

    [Fact]
    public Task Nobody_loses_or_misses_a_message_a_call_or_a_raised_hand() =>
        PassesAsync("inbox", "hands keep their order");

    [Fact]
    [Trait("Duration", "long")]
    public Task A_user_with_1000_rooms_and_20_connections_does_not_hold_up_the_others() =>
        PassesAsync("heavy", "in a loop");

    [Fact]
    public Task An_operator_sees_and_changes_the_cluster_in_the_control_centre() => PassesAsync("centre", "100 nodes");

    [Fact]
    public Task People_sign_in_and_chat_over_HTTPS_and_read_why_they_are_refused() =>
        PassesAsync("sign-in", "is told why");

    [Fact]
    [Trait("Duration", "long")]
    public Task Chromium_and_Firefox_meet_directly_and_through_coturn() =>
        PassesAsync("browsers", "through coturn, after");

    [Fact]
    [Trait("Duration", "long")]
    public Task Firefox_is_notified_while_its_page_is_closed() => PassesAsync("push", "after a sign-out");

    [Fact]
    [Trait("Duration", "long")]
    public Task Small_tiles_and_weak_connections_get_small_pictures() => PassesAsync("simulcast", "loses packets");

    [Fact]
    [Trait("Duration", "long")]
    public Task A_branch_sees_the_head_office_through_relays() =>
        PassesAsync("zones --short", "the next sender is seen");

    [Fact]
    [Trait("Duration", "long")]
    public Task A_stream_crosses_the_link_once_and_the_call_outlasts_servers_and_firewalls() =>
        PassesAsync("zones", "a newcomer sees it");

    [Fact]
    [Trait("Duration", "long")]
    public Task Joins_and_leaves_leave_no_relay_and_no_port() => PassesAsync("churn", "\"portsAfterTheEnd\":0");

    private async Task PassesAsync(string scenario, string printed)
    {
        var (code, output) = await OwnNetwork.RunAsync(scenario.Split(' '));
        log.WriteLine(output);
        Assert.True(code == 0, output);
        Assert.Contains(printed, output, StringComparison.Ordinal);
    }
}
