using ActorCluster.Files;

namespace ActorCluster.Tests.Files;

/// <summary>Runs the plan for every command, every true state of a file's copies, and every access.</summary>
public sealed class CopyPlanTests
{
    private static readonly List<Run> s_runs =
    [
        .. from command in Enum.GetValues<CopyCommand>()
        from life in Enum.GetValues<FileLife>()
        from current in Enum.GetValues<CopyState>()
        from spare in Enum.GetValues<CopyState>()
        from access in Enum.GetValues<StoreAccess>()
        from isSpareKnown in (bool[])[false, true]
        select new Run(command, life, current, spare, access, isSpareKnown).Decide(),
    ];

    [Fact]
    public void A_copy_that_may_be_intact_goes_only_if_its_file_is_gone_another_was_verified_or_the_operator_asked() =>
        Assert.All(
            Where(run => run is { Step: CopyStep.DeleteSpare, Spare: CopyState.Intact or CopyState.Unreadable }),
            run =>
                Assert.True(
                    run.Life == FileLife.Gone
                        || run is { Current: CopyState.Intact, CurrentReads: 1 }
                        || run.Command == CopyCommand.PruneDespiteLoss
                )
        );

    [Fact]
    public void The_sweep_deletes_every_copy_of_an_erased_file_without_reading_any() =>
        Assert.All(
            Where(run => run is { Command: CopyCommand.Sweep, Life: FileLife.Gone, Access: StoreAccess.Full }),
            run => Assert.Equal((CopyStep.DeleteSpare, 0, 0), (run.Step, run.CurrentReads, run.SpareReads))
        );

    [Fact]
    public void The_sweep_leaves_no_second_copy_of_an_intact_file() =>
        Assert.All(
            Where(run => run is { Command: CopyCommand.Sweep, Current: CopyState.Intact, Access: StoreAccess.Full }),
            run => Assert.Equal(CopyStep.DeleteSpare, run.Step)
        );

    [Fact]
    public void Nothing_is_deleted_without_full_access() =>
        Assert.All(Where(run => run.Step == CopyStep.DeleteSpare), run => Assert.Equal(StoreAccess.Full, run.Access));

    [Fact]
    public void Only_a_file_that_was_found_lost_and_has_no_intact_spare_is_abandoned() =>
        Assert.All(Where(run => run.Step == CopyStep.AbandonCurrent), run =>
            Assert.True(
                run is { Current: CopyState.Missing or CopyState.Damaged, CurrentReads: 1, Spare: not CopyState.Intact }
            )
        );

    [Fact]
    public void No_copy_is_read_twice() =>
        Assert.All(s_runs, run => Assert.True(run is { CurrentReads: <= 1, SpareReads: <= 1 }));

    private static List<Run> Where(Predicate<Run> condition)
    {
        var runs = s_runs.FindAll(condition);
        Assert.NotEmpty(runs);
        return runs;
    }

    private sealed record Run(
        CopyCommand Command,
        FileLife Life,
        CopyState Current,
        CopyState Spare,
        StoreAccess Access,
        bool IsSpareKnown
    )
    {
        public CopyStep Step { get; private set; }

        public int CurrentReads { get; private set; }

        public int SpareReads { get; private set; }

        public Run Decide()
        {
            var known = new Copies(Life, Spare: IsSpareKnown ? Spare : null);
            Step = CopyPlan.DecideAsync(Command, known, Access, ReadCurrent, ReadSpare).Result;
            return this;
        }

        private Task<CopyState> ReadCurrent()
        {
            CurrentReads++;
            return Task.FromResult(Current);
        }

        private Task<CopyState> ReadSpare()
        {
            SpareReads++;
            return Task.FromResult(Spare);
        }
    }
}
