using System.Collections.Immutable;

namespace ActorCluster.Controllers;

/// <summary>Who runs a controller, by the store's word, which alone counts.</summary>
/// <param name="Name">Of the controller.</param>
/// <param name="Node">Name of the node that holds it, or that it waits for; empty for nobody.</param>
/// <param name="IncarnationId">The incarnation that holds it; 0 for none.</param>
/// <param name="Token">Number of the last term that began; 0 before the first.</param>
/// <param name="Renewal">Changes with each taking, renewal and release. Only whether it changes says something.</param>
/// <param name="Wanted">Name of the node that it is to go to; empty for none.</param>
/// <param name="Timeline">Of the database when the last term began or was renewed.</param>
internal sealed record ControllerRow(
    string Name,
    string Node = "",
    long IncarnationId = 0,
    long Token = 0,
    long Renewal = 0,
    string Wanted = "",
    string Timeline = ""
)
{
    /// <summary>The incarnations that have the controller and are ready to run it.</summary>
    public ImmutableArray<long> Hosts { get; init; } = [];

    /// <summary>More terms than begin in the moments that a standby may lack.</summary>
    private const int LostMax = 1_000;

    /// <summary>Number of the next term. A standby that has taken the database's place may not know the last ones, whose numbers must not come again.</summary>
    public long NextToken(string timeline) => Token + (Token == 0 || Timeline == timeline ? 1 : LostMax);
}
