using ActorCluster.Jobs;

namespace ActorCluster.Hosting;

/// <summary>Adds the settings of jobs to <see cref="ClusterOptions"/>.</summary>
public static class JobSettings
{
    extension(ClusterOptions options)
    {
        /// <summary>The attempts, back-off and timeout of single kinds of job, over those of the code.</summary>
        public Dictionary<string, JobKindOptions> JobKinds
        {
            get => options.Section<Dictionary<string, JobKindOptions>>();
            set => options.SetSection(value);
        }

        /// <summary>Scheduled jobs, each under a name of your choice.</summary>
        public Dictionary<string, ScheduleOptions> Schedules
        {
            get => options.Section<Dictionary<string, ScheduleOptions>>();
            set => options.SetSection(value);
        }
    }
}
