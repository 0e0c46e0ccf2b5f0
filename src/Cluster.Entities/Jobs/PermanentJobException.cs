namespace ActorCluster.Jobs;

/// <summary>
/// Throw this from <see cref="IJob.RunAsync"/> if another attempt cannot help, as for an invalid address. The job is
/// <see cref="JobState.Failed"/> at once.
/// </summary>
/// <param name="message">The reason, which becomes the job's error.</param>
/// <param name="innerException">The exception that has shown it, if any.</param>
public sealed class PermanentJobException(string message, Exception? innerException = null)
    : Exception(message, innerException);
