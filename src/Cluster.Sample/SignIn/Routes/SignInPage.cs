namespace ActorCluster.Sample.SignIn;

/// <summary>Builds URLs of the sign-in page.</summary>
internal static class SignInPage
{
    /// <summary>
    /// Returns the URL that shows an error. <paramref name="problem"/> must be a code for which the page has a message.
    /// </summary>
    public static string WithProblem(HttpRequest request, string problem) =>
        $"{request.PathBase}/sign-in.html?problem={problem}";
}
