namespace ActorCluster.Sample.SignIn;

/// <summary>A row of the table <c>sample_account</c>.</summary>
/// <param name="Name">The user's id in the cluster.</param>
/// <param name="Password">The password hash, or null for a user who signs in with an OpenID provider.</param>
/// <param name="IsAdmin">
/// Whether the user may manage accounts and operate the cluster, for example in the control centre (see
/// <see cref="OperatorSetup"/>).
/// </param>
internal sealed record Account(string Name, string? Password, bool IsAdmin);
