using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Hosting;

namespace ActorCluster.Membership;

/// <summary>
/// Imports the TLS key for links between nodes into the operating system's key store, because TLS on Windows and macOS
/// rejects keys that are only in memory.
/// </summary>
internal static class LinkKeyImport
{
    /// <summary>
    /// Tries the user's key store, and on Windows then the machine's, since IIS and App Service may load no user
    /// profile.
    /// </summary>
    /// <exception cref="ClusterStartException">No key store accepts the key.</exception>
    public static X509Certificate2 Run(OSPlatform system, Func<X509KeyStorageFlags, X509Certificate2> import)
    {
        try
        {
            try
            {
                return import(X509KeyStorageFlags.DefaultKeySet);
            }
            catch (CryptographicException) when (system == OSPlatform.Windows)
            {
                return import(X509KeyStorageFlags.MachineKeySet);
            }
        }
        catch (CryptographicException cause)
        {
            var reason = cause.Message.ReplaceLineEndings(" ").TrimEnd(' ', '.');
            throw new ClusterStartException(
                $"The key for links between nodes cannot be loaded: {reason}. {FixHintFor(system)}",
                cause
            );
        }
    }

    private static string FixHintFor(OSPlatform system) =>
        system == OSPlatform.Windows
            ? "In IIS, set \"Load User Profile\" of the application pool; "
                + "in Azure App Service, set WEBSITE_LOAD_USER_PROFILE=1."
        : system == OSPlatform.OSX
            ? "It is kept in a temporary keychain, so let this process write to the folder in TMPDIR."
        : "Check that OpenSSL is installed, and that its configuration allows ECDSA with P-256 and PKCS #12.";
}
