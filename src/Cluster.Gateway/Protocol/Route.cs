namespace ActorCluster.Gateway;

/// <summary>
/// A route of the HTTP API that executes a command. The fields come from its JSON body or, for GET, from its query.
/// </summary>
/// <param name="Target">
/// The method and the path, such as <c>PUT /{kind}/{name}/pins/{seq}</c>. <c>{kind}/{name}</c> is the room, and
/// <c>{seq}</c> the field <c>seq</c>.
/// </param>
/// <param name="Id">The operation's id in the OpenAPI document, from which generated clients take their names.</param>
/// <param name="Summary">What it does, in one line.</param>
internal record Route(string Target, string Id, string Summary)
{
    public string Method => Target.Split(' ')[0];

    public string Pattern => Target.Split(' ')[1];

    public string? Description { get; init; }

    /// <summary>
    /// The name of the body's schema. It is made from the command's fields, unless <c>openapi-parts.json</c> has it.
    /// </summary>
    public string? Body { get; init; }

    /// <summary>The name of a query's reply among the schemas of <c>openapi-parts.json</c>; null for any object.</summary>
    public string? Reply { get; init; }

    /// <summary>The value of the field <c>off</c> that the method implies; null for none.</summary>
    public bool? Off { get; init; }
}
