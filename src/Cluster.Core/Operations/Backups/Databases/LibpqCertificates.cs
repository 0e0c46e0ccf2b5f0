using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Npgsql;

namespace ActorCluster.Backups;

/// <summary>
/// Converts the certificates that Npgsql uses into PEM files for libpq, in a private temporary folder.
/// </summary>
/// <remarks>
/// libpq cannot read PFX or DER files, rejects a key file that other users can read, and supports the system's
/// certificate authorities only from version 16 on.
/// </remarks>
internal sealed class LibpqCertificates : IDisposable
{
    private DirectoryInfo? _folder;

    /// <summary>
    /// The random password that encrypts the temporary copy of the client's key. The password is useless without that
    /// copy, which only this user can read, so it may appear on a command line.
    /// </summary>
    public string KeyPassword { get; } = RandomNumberGenerator.GetHexString(64);

    /// <summary>Writes the files, and returns the environment variables that name them.</summary>
    /// <exception cref="BackupException">A certificate or key cannot be read.</exception>
    public List<(string Name, string? Value)> Write(NpgsqlConnectionStringBuilder settings)
    {
        List<(string, string?)> variables = [];
        try
        {
            // Pass the authorities in the modes that verify the server, and whenever a root certificate file is given.
            // With such a file, libpq verifies the server even in the SSL mode Require.
            if (settings.SslMode is SslMode.VerifyCA or SslMode.VerifyFull || File.Exists(settings.RootCertificate))
                variables.Add(("PGSSLROOTCERT", AuthoritiesFile(settings)));
            if (
                settings.SslMode is SslMode.Disable
                || FindFile(settings.SslCertificate, "PGSSLCERT", "postgresql.crt") is not { } file
            )
                return variables;

            var (chain, leaf) = LoadClientCertificates(file, settings);
            using var key = (AsymmetricAlgorithm?)leaf.GetRSAPrivateKey()
                ?? leaf.GetECDsaPrivateKey()
                ?? throw new BackupException($"{file} has neither an RSA nor an ECDSA key.");
            var encryption = new PbeParameters(
                PbeEncryptionAlgorithm.Aes256Cbc,
                HashAlgorithmName.SHA256,
                iterationCount: 1
            );
            var certificates = chain.Prepend(leaf).Distinct().Select(certificate => certificate.ExportCertificatePem());
            variables.Add(("PGSSLCERT", Save("client.crt", string.Join('\n', certificates))));
            variables.Add(
                ("PGSSLKEY", Save("client.key", key.ExportEncryptedPkcs8PrivateKeyPem(KeyPassword, encryption)))
            );
            return variables;
        }
        catch (CryptographicException cause)
        {
            throw new BackupException($"A certificate or key of the connection string cannot be read: {cause.Message}");
        }
    }

    public void Dispose() => _folder?.Delete(recursive: true);

    /// <summary>
    /// Returns the path of a PEM file with the trusted authorities. An existing PEM file is used directly, so that no
    /// writable temporary folder is needed.
    /// </summary>
    private string AuthoritiesFile(NpgsqlConnectionStringBuilder settings)
    {
        var authorities = new X509Certificate2Collection();
        if (FindFile(settings.RootCertificate, "PGSSLROOTCERT", "root.crt") is { } file)
        {
            authorities.ImportFromPemFile(file);
            return authorities.Count > 0
                ? file
                : Save("root.crt", X509CertificateLoader.LoadCertificateFromFile(file).ExportCertificatePem());
        }

        foreach (var location in (StoreLocation[])[StoreLocation.LocalMachine, StoreLocation.CurrentUser])
        {
            using var system = new X509Store(StoreName.Root, location, OpenFlags.ReadOnly);
            authorities.AddRange(system.Certificates);
        }
        return Save("root.crt", authorities.ExportCertificatePems());
    }

    /// <summary>Loads all certificates of the client's file, and the certificate that has the private key.</summary>
    private static (X509Certificate2Collection Chain, X509Certificate2 Leaf) LoadClientCertificates(
        string file,
        NpgsqlConnectionStringBuilder settings
    )
    {
        if (file.EndsWith(".pfx", StringComparison.OrdinalIgnoreCase))
        {
            var all = X509CertificateLoader.LoadPkcs12CollectionFromFile(
                file,
                settings.SslPassword,
                X509KeyStorageFlags.Exportable
            );
            return (
                all,
                all.FirstOrDefault(certificate => certificate.HasPrivateKey)
                    ?? throw new BackupException($"{file} has no private key.")
            );
        }

        var chain = new X509Certificate2Collection();
        chain.ImportFromPemFile(file);
        var key = FindFile(settings.SslKey, "PGSSLKEY", "postgresql.key");
        return (
            chain,
            string.IsNullOrEmpty(settings.SslPassword)
                ? X509Certificate2.CreateFromPemFile(file, key)
                : X509Certificate2.CreateFromEncryptedPemFile(file, settings.SslPassword, key)
        );
    }

    /// <summary>
    /// Finds a file where Npgsql looks for it: in the connection string, the environment, and the user's folder.
    /// </summary>
    private static string? FindFile(string? given, string variable, string name)
    {
        var defaultPath = OperatingSystem.IsWindows()
            ? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.ApplicationData), "postgresql", name)
            : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".postgresql", name);
        return given ?? Environment.GetEnvironmentVariable(variable) ?? (File.Exists(defaultPath) ? defaultPath : null);
    }

    private string Save(string name, string pem)
    {
        _folder ??= Directory.CreateTempSubdirectory("actorcluster-libpq-");
        var path = Path.Combine(_folder.FullName, name);
        File.WriteAllText(path, pem);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        return path;
    }
}
