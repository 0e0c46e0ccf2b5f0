using ActorCluster.Conferences;

namespace ActorCluster.Tests.Conferences;

public class AttendanceTests
{
    [Fact]
    public void Whoever_is_not_heard_of_for_20_s_is_lost_but_not_before_he_had_his_time()
    {
        var attendance = new Attendance();
        attendance.RecordSeen("ann", Seconds(0));
        Assert.Empty(attendance.FindLost(["ann", "bob"], Seconds(20))); // Bob is named for the first time.
        Assert.Equal(["ann"], attendance.FindLost(["ann", "bob"], Seconds(21)));
        attendance.RecordSeen("bob", Seconds(39));
        Assert.Empty(attendance.FindLost(["bob"], Seconds(59)));
        Assert.Equal(["bob"], attendance.FindLost(["bob"], Seconds(60)));

        static TimeSpan Seconds(int seconds) => TimeSpan.FromSeconds(seconds);
    }

    [Fact]
    public void A_connection_counts_only_for_the_stay_in_which_it_was_seen()
    {
        var attendance = new Attendance();
        attendance.RecordConnected("ann", joinedSeq: 3);
        attendance.RecordConnected("bob", joinedSeq: 4);
        attendance.RecordConnected("eve", joinedSeq: 0);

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
