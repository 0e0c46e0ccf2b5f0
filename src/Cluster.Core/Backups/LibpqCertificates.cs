using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Npgsql;

namespace ActorCluster.Backups;

/// <summary>The certificates that Npgsql uses, as PEM files in a private temporary folder.</summary>
/// <remarks>libpq reads no PFX or DER file and no key that others can read, and knows the system's authorities only from version 16 on.</remarks>
internal sealed class LibpqCertificates : IDisposable
{
    private DirectoryInfo? _folder;

    /// <summary>Encrypts the copy of the client's key. It is of no use without that file, so it may stand on a command line.</summary>
    public string KeyPassword { get; } = RandomNumberGenerator.GetHexString(64);

    /// <summary>Writes the files, and returns the environment variables that name them.</summary>
    /// <exception cref="BackupException">A certificate or key cannot be read.</exception>
    public List<(string Name, string? Value)> Write(NpgsqlConnectionStringBuilder text)
    {
        List<(string, string?)> variables = [];
        try
        {
            // With a named file, libpq verifies the server in the mode Require too.
            if (text.SslMode is SslMode.VerifyCA or SslMode.VerifyFull || File.Exists(text.RootCertificate))
                variables.Add(("PGSSLROOTCERT", AuthoritiesFile(text)));
            if (
                text.SslMode is SslMode.Disable
                || FileOf(text.SslCertificate, "PGSSLCERT", "postgresql.crt") is not { } file
            )
                return variables;

            var (chain, owner) = Client(file, text);
            using var key = (AsymmetricAlgorithm?)owner.GetRSAPrivateKey()
                ?? owner.GetECDsaPrivateKey()
                ?? throw new BackupException($"{file} has neither an RSA nor an ECDSA key.");
            var encryption = new PbeParameters(
                PbeEncryptionAlgorithm.Aes256Cbc,
                HashAlgorithmName.SHA256,
                iterationCount: 1
            );
            variables.Add(
                (
                    "PGSSLCERT",
                    Save(
                        "client.crt",
                        string.Join('\n', chain.Prepend(owner).Distinct().Select(c => c.ExportCertificatePem()))
                    )
                )
            );
            variables.Add(
                ("PGSSLKEY", Save("client.key", key.ExportEncryptedPkcs8PrivateKeyPem(KeyPassword, encryption)))
            );
            return variables;
        }
        catch (CryptographicException unread)
        {
            throw new BackupException(
                $"A certificate or key of the connection string cannot be read: {unread.Message}"
            );
        }
    }

    public void Dispose() => _folder?.Delete(recursive: true);

    /// <summary>A PEM file is passed as it is, so that it works without a writable temporary folder.</summary>
    private string AuthoritiesFile(NpgsqlConnectionStringBuilder text)
    {
        var authorities = new X509Certificate2Collection();
        if (FileOf(text.RootCertificate, "PGSSLROOTCERT", "root.crt") is { } file)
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

    /// <summary>All certificates of the file, and the one with the private key.</summary>
    private static (X509Certificate2Collection Chain, X509Certificate2 Owner) Client(
        string file,
        NpgsqlConnectionStringBuilder text
    )
    {
        if (file.EndsWith(".pfx", StringComparison.OrdinalIgnoreCase))
        {
            var all = X509CertificateLoader.LoadPkcs12CollectionFromFile(
                file,
                text.SslPassword,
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
        var key = FileOf(text.SslKey, "PGSSLKEY", "postgresql.key");
        return (
            chain,
            string.IsNullOrEmpty(text.SslPassword)
                ? X509Certificate2.CreateFromPemFile(file, key)
                : X509Certificate2.CreateFromEncryptedPemFile(file, text.SslPassword, key)
        );
    }

    /// <summary>Where Npgsql looks: the connection string, the environment, and the user's folder.</summary>
    private static string? FileOf(string? given, string variable, string name)
    {
        var usual = OperatingSystem.IsWindows()
            ? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.ApplicationData), "postgresql", name)
            : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".postgresql", name);
        return given ?? Environment.GetEnvironmentVariable(variable) ?? (File.Exists(usual) ? usual : null);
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
