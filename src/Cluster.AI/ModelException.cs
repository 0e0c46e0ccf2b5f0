namespace ActorCluster.AI;

/// <summary>The model failed, stalled or did not finish its answer.</summary>
internal sealed class ModelException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>
    /// Whether the provider is known to have rejected the request itself, as for its length or by a content filter.
    /// That only saves repeating the same prompt before a shorter one is tried.
    /// </summary>
    public bool RejectsPrompt => StatusOf(InnerException) is 400 or 403 or 413 or 422;

    private static int? StatusOf(Exception? cause) =>
        cause switch
        {
            null => null,
            HttpRequestException http => (int?)http.StatusCode,
            _ when cause.GetType().Name == "OllamaException" => 400,
            _ => cause.GetType().GetProperty("Status")?.GetValue(cause) as int?,
        };
}
