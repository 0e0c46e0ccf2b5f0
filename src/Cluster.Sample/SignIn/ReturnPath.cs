namespace ActorCluster.Sample.SignIn;

/// <summary>Where somebody goes on after sign-in: a path of this server, whatever a link to the sign-in page says.</summary>
internal static class ReturnPath
{
    public const string Home = "/";

    /// <summary>The path with a '/' in front, or <see cref="Home"/> for one that would lead away: browsers take <c>//</c> and <c>/\</c> for the begin of a host, and skip control characters.</summary>
    public static string Of(string? wanted)
    {
        if (
            string.IsNullOrEmpty(wanted)
            || wanted.Contains('\\', StringComparison.Ordinal)
            || wanted.Any(char.IsControl)
        )
            return Home;
        if (wanted.Split('/', '?', '#')[0].Contains(':', StringComparison.Ordinal))
            return Home; // https://…, javascript:…
        var path = wanted[0] == '/' ? wanted : "/" + wanted;
        return path.StartsWith("//", StringComparison.Ordinal) ? Home : path;
    }
}
