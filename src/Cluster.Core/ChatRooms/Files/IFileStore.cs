namespace ActorCluster.Files;

/// <summary>
/// Stores the contents of uploaded files. To add your own store, register it as a singleton on every node, and name it
/// in <c>Cluster:Files:Store</c>. It must be thread-safe. The message of any exception that it throws is shown to
/// operators.
/// </summary>
/// <remarks>
/// A key has up to 32 lower-case letters, digits and hyphens. A file's key is random, and is written once.
/// </remarks>
public interface IFileStore
{
    /// <summary>The store's name in settings. It is recorded with each file, so it must never change.</summary>
    string Name { get; }

    /// <summary>Stores an object. When the task has completed, the object must survive a power failure.</summary>
    /// <param name="key">The object's key.</param>
    /// <param name="content">
    /// The object's bytes. The stream cannot seek. Leave it open, and do not catch its exceptions.
    /// </param>
    /// <param name="length">The number of bytes, at least 1.</param>
    /// <param name="cancel">
    /// Cancels the write. After a cancellation or any other failure, the key is deleted and never read.
    /// </param>
    Task WriteAsync(string key, Stream content, long length, CancellationToken cancel);

    /// <summary>Opens a byte range of an object. Returns null if there is no such object.</summary>
    /// <param name="key">The object's key.</param>
    /// <param name="offset">The position of the first byte, from 0.</param>
    /// <param name="length">The number of bytes that will be read, at least 1. The stream may have more.</param>
    /// <param name="cancel">Cancels the wait for the stream.</param>
    Task<Stream?> OpenAsync(string key, long offset, long length, CancellationToken cancel);

    /// <summary>
    /// Deletes an object, or the remains of an interrupted write. A key that does not exist is not an error.
    /// </summary>
    Task DeleteAsync(string key, CancellationToken cancel);
}
