namespace ActorCluster.Cli;

/// <summary>What was asked cannot be done; the message is one line with the mend.</summary>
internal sealed class RefusalException(string message, Exception? cause = null) : Exception(message, cause);

/// <summary>The store is none of this engine's: the former one's tool knows it, or says that it does not.</summary>
internal sealed class FormerStoreException : Exception;
