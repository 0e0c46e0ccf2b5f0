using ActorCluster.Conferences;

namespace ActorCluster.Tests.Conferences;

public class AttendanceTests
{
    [Fact]
    public void Whoever_is_not_heard_of_for_20_s_is_lost_but_not_before_he_had_his_time()
    {
        var attendance = new Attendance();
        attendance.Heard("ann", Seconds(0));
        Assert.Empty(attendance.Lost(["ann", "bob"], Seconds(20))); // Bob is named for the first time.
        Assert.Equal(["ann"], attendance.Lost(["ann", "bob"], Seconds(21)));
        attendance.Heard("bob", Seconds(39));
        Assert.Empty(attendance.Lost(["bob"], Seconds(59)));
        Assert.Equal(["bob"], attendance.Lost(["bob"], Seconds(60)));

        static TimeSpan Seconds(int seconds) => TimeSpan.FromSeconds(seconds);
    }

    [Fact]
    public void A_connection_counts_only_for_the_stay_in_which_it_was_seen()
    {
        var attendance = new Attendance();
        attendance.Connected("ann", joinedSeq: 3);
        attendance.Connected("bob", joinedSeq: 4);
        attendance.Connected("eve", joinedSeq: 0);

        Assert.Equal(
            ["ann"],
            attendance.StillConnected(user =>
                user switch
                {
                    "ann" => 3,
                    "bob" => 9,
                    _ => 0,
                }
            )
        );
    }
}
