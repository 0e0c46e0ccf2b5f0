using Akka;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence.Query;
using Akka.Persistence.Sql.Query;
using Akka.Streams.Dsl;

namespace ActorCluster.Persistence;

/// <summary>
/// Akka.Persistence.Query for the events of your own persistent actors and entities. The events of rooms and
/// conferences are in the same journal, but no query returns them.
/// </summary>
/// <example>
/// <c>PersistenceQuery.Get(system).ReadJournalFor&lt;ClusterReadJournal&gt;(ClusterReadJournal.Identifier)</c>
/// </example>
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

    private readonly SqlReadJournal _unfiltered;

    private ClusterReadJournal(SqlReadJournal unfiltered) => _unfiltered = unfiltered;

    /// <inheritdoc />
    public Source<string, NotUsed> PersistenceIds() => WithoutRooms(_unfiltered.PersistenceIds());

    /// <inheritdoc />
    public Source<string, NotUsed> CurrentPersistenceIds() => WithoutRooms(_unfiltered.CurrentPersistenceIds());

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> EventsByPersistenceId(
        string persistenceId,
        long fromSequenceNr,
        long toSequenceNr
    ) => WithoutRooms(_unfiltered.EventsByPersistenceId(persistenceId, fromSequenceNr, toSequenceNr));

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> CurrentEventsByPersistenceId(
        string persistenceId,
        long fromSequenceNr,
        long toSequenceNr
    ) => WithoutRooms(_unfiltered.CurrentEventsByPersistenceId(persistenceId, fromSequenceNr, toSequenceNr));

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> EventsByTag(string tag, Offset offset) =>
        WithoutRooms(_unfiltered.EventsByTag(tag, offset));

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> CurrentEventsByTag(string tag, Offset offset) =>
        WithoutRooms(_unfiltered.CurrentEventsByTag(tag, offset));

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> AllEvents(Offset offset) => WithoutRooms(_unfiltered.AllEvents(offset));

    /// <inheritdoc />
    public Source<EventEnvelope, NotUsed> CurrentAllEvents(Offset offset) =>
        WithoutRooms(_unfiltered.CurrentAllEvents(offset));

    private static Source<string, NotUsed> WithoutRooms(Source<string, NotUsed> ids) =>
        ids.Where(id => !JournalSchema.IsOfARoom(id));

    private static Source<EventEnvelope, NotUsed> WithoutRooms(Source<EventEnvelope, NotUsed> events) =>
        events.Where(envelope => envelope.Event is not IWire || !JournalSchema.IsOfARoom(envelope.PersistenceId));

    /// <summary>The plugin's entry point, which Akka creates by reflection.</summary>
    internal sealed class Provider(ExtendedActorSystem system, Config config) : IReadJournalProvider
    {
        public IReadJournal GetReadJournal() =>
            new ClusterReadJournal((SqlReadJournal)new SqlReadJournalProvider(system, config).GetReadJournal());
    }
}
