using Akka;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence.Query;
using Akka.Persistence.Sql.Query;
using Akka.Streams.Dsl;

namespace ActorCluster.Persistence;

/// <summary>
/// Akka.Persistence.Query for the events of your own persistent actors. Rooms and conferences share the journal, and no query returns them.
/// </summary>
/// <example><c>PersistenceQuery.Get(system).ReadJournalFor&lt;ClusterReadJournal&gt;(ClusterReadJournal.Identifier)</c></example>
public sealed class ClusterReadJournal
    : IPersistenceIdsQuery,
        ICurrentPersistenceIdsQuery,
        IEventsByPersistenceIdQuery,
        ICurrentEventsByPersistenceIdQuery,
        IEventsByTagQuery,
        ICurrentEventsByTagQuery,
        IAllEventsQuery,
        ICurrentAllEventsQuery
{
    /// <summary>The plugin's id, and the path of its settings.</summary>
    public const string Identifier = "akka.persistence.query.journal.actorcluster";

    private readonly SqlReadJournal _all;

    private ClusterReadJournal(SqlReadJournal all) => _all = all;

    /// <inheritdoc />
    public Source<string, NotUsed> PersistenceIds() => Own(_all.PersistenceIds());

    /// <inheritdoc />
    public Source<string, NotUsed> CurrentPersistenceIds() => Own(_all.CurrentPersistenceIds());

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> EventsByPersistenceId(
        string persistenceId,
        long fromSequenceNr,
        long toSequenceNr
    ) => Own(_all.EventsByPersistenceId(persistenceId, fromSequenceNr, toSequenceNr));

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> CurrentEventsByPersistenceId(
        string persistenceId,
        long fromSequenceNr,
        long toSequenceNr
    ) => Own(_all.CurrentEventsByPersistenceId(persistenceId, fromSequenceNr, toSequenceNr));

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> EventsByTag(string tag, Offset offset) => Own(_all.EventsByTag(tag, offset));

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> CurrentEventsByTag(string tag, Offset offset) =>
        Own(_all.CurrentEventsByTag(tag, offset));

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> AllEvents(Offset offset) => Own(_all.AllEvents(offset));

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> CurrentAllEvents(Offset offset) => Own(_all.CurrentAllEvents(offset));

    private static Source<string, NotUsed> Own(Source<string, NotUsed> ids) =>
        ids.Where(id => !JournalSchema.IsOfARoom(id));

    private static Source<EventEnvelope, NotUsed> Own(Source<EventEnvelope, NotUsed> events) =>
        events.Where(envelope => envelope.Event is not IWire || !JournalSchema.IsOfARoom(envelope.PersistenceId));

    /// <summary>Made by Akka.</summary>
    internal sealed class Provider(ExtendedActorSystem system, Config config) : IReadJournalProvider
    {
        public IReadJournal GetReadJournal() =>
            new ClusterReadJournal((SqlReadJournal)new SqlReadJournalProvider(system, config).GetReadJournal());
    }
}
