namespace ActorCluster.Files;

/// <summary>
/// Keeps the contents of uploaded files. To add your own store, register it as a singleton on every node, and name it in
/// <c>Cluster:Files:Store</c>. It must be thread-safe. The message of any exception that it throws is shown to operators.
/// </summary>
/// <remarks>A key has up to 32 lower-case letters, digits and hyphens. A file's key is random, and is written once.</remarks>
public interface IFileStore
{
    /// <summary>The store's name in settings. It is recorded with each file, so it must never change.</summary>
    string Name { get; }

    /// <summary>Stores an object. When the task has completed, the object must survive a power failure.</summary>
    /// <param name="key">The object's key.</param>
    /// <param name="content">It cannot seek, and is left open. Let its exceptions pass.</param>
    /// <param name="length">How many bytes it has, at least 1.</param>
    /// <param name="cancel">After any failure, the key is deleted and never read.</param>
    Task WriteAsync(string key, Stream content, long length, CancellationToken cancel);

    /// <summary>Opens a part of an object; null if there is no such object.</summary>
    /// <param name="key">The object's key.</param>
    /// <param name="offset">The first byte.</param>
    /// <param name="length">How many bytes will be read, at least 1. The stream may have more.</param>
    /// <param name="cancel">Ends the wait for the stream.</param>
    Task<Stream?> OpenAsync(string key, long offset, long length, CancellationToken cancel);

    /// <summary>Removes an object, or what an interrupted write has left of it. A key that does not exist is no error.</summary>
    Task DeleteAsync(string key, CancellationToken cancel);
}
