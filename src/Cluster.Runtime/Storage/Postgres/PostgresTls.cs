using Npgsql;

namespace ActorCluster.Storage;

/// <summary>What a connection string's settings mean for the verification of the server.</summary>
internal static class PostgresTls
{
    /// <summary>
    /// Applies a rule of libpq that Npgsql lacks: if there is a file of root certificates, <c>require</c> verifies the
    /// server as <c>verify-ca</c> does.
    /// </summary>
    public static void VerifyAsLibpq(NpgsqlConnectionStringBuilder settings)
    {
        var usual = OperatingSystem.IsWindows()
            ? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.ApplicationData), "postgresql")
            : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".postgresql");
        var file = settings.RootCertificate
            ?? Environment.GetEnvironmentVariable("PGSSLROOTCERT")
            ?? Path.Combine(usual, "root.crt");
        if (settings.SslMode == SslMode.Require && File.Exists(file))
            settings.SslMode = SslMode.VerifyCA;
    }

    public static bool Verifies(NpgsqlConnectionStringBuilder settings) =>
        settings.SslMode is SslMode.VerifyCA or SslMode.VerifyFull;

    /// <summary>Returns the warning about root certificates that are named, but not used.</summary>
    public static string DescribeUnusedRoot(SslMode mode) =>
        $"Cluster:Store:Postgres names a root certificate, but the SSL mode {mode} does not verify the server with it. "
        + "Set SSL Mode=VerifyFull (sslmode=verify-full), or remove the certificate.";

    /// <summary>Returns the advice for a handshake that has failed.</summary>
    public static string DescribeRejection(SslMode mode) =>
        $"The server's certificate is not accepted with SSL Mode={mode} (sslmode). Name the file of its authority in "
        + "Root Certificate (sslrootcert)"
        + (mode == SslMode.VerifyFull ? ", and use a Host that the certificate lists" : "");
}
