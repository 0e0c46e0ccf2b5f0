namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>The answer that the model predicts.</summary>
/// <param name="Code"><see cref="Accepted"/>, or the code of the rejection.</param>
/// <param name="Seq">The sequence number that a command returns; null if it returns none.</param>
/// <param name="Facts">What the answer to a query shows; null for nothing.</param>
internal sealed record Outcome(string Code, long? Seq = null, Facts? Facts = null)
{
    public const string Accepted = "ok";

    public static readonly Outcome Done = new(Accepted);
    public static readonly Outcome Unchanged = new(Accepted, Seq: 0);

    public static implicit operator Outcome(string code) => new(code);

    public static implicit operator Outcome(Entry stored) => new(Accepted, stored.Seq);

    public static implicit operator Outcome(Facts shown) => new(Accepted, Facts: shown);
}
