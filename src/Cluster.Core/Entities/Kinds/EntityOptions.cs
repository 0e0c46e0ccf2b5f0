using System.Text.Encodings.Web;
using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>Settings of a kind of entity. They must be the same on all nodes.</summary>
public sealed class EntityOptions
{
    /// <summary>
    /// Only members with this Akka.Cluster role host the entities, and each of them must call <c>WithEntities</c> for
    /// this kind. If it is null (the default), all nodes that make that call host the entities.
    /// </summary>
    public string? Role { get; set; }

    /// <summary>
    /// What happens to a stored event that no longer fits its type, as after a property was renamed. By default it is
    /// read as well as possible, and reported. If this is true, it is passed to the rules' <c>Upgrade</c> method, and
    /// its entity cannot be loaded unless that converts it.
    /// </summary>
    public bool RejectChangedEvents { get; set; }

    /// <summary>
    /// The serializer options for states, commands and events. By default, public properties and fields are written in
    /// camel case.
    /// </summary>
    public JsonSerializerOptions Json { get; set; } =
        new(JsonSerializerDefaults.Web)
        {
            IncludeFields = true,
            // Otherwise each character outside ASCII would take six bytes.
            Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        };
}
