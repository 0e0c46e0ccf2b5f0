namespace ActorCluster.Storage;

/// <summary>
/// The SQL fragments that differ between SQLite and PostgreSQL. <see cref="StoreEngine"/> has the mechanisms that
/// differ.
/// </summary>
internal abstract class SqlDialect
{
    /// <summary>The database's clock, in milliseconds since 1970.</summary>
    public abstract string NowMs { get; }

    public abstract string BlobType { get; }

    public abstract string BigIntType { get; }

    public abstract string BooleanType { get; }

    /// <summary>The type and constraint of an auto-incrementing primary key.</summary>
    public abstract string IdentityKey { get; }

    /// <summary>
    /// The clause that locks the selected rows. It is empty on SQLite, which has one writer at a time.
    /// </summary>
    public abstract string ForUpdate { get; }

    /// <summary>The clause that keeps the selected rows from being deleted; empty on SQLite.</summary>
    public abstract string ForKeyShare { get; }

    /// <summary>The collation that sorts by bytes, to be appended to a text column.</summary>
    public abstract string Bytewise { get; }

    /// <summary>The function that returns the larger of two values.</summary>
    public abstract string Greatest { get; }

    /// <summary>The function that returns the 1-based position of its second argument in its first.</summary>
    public abstract string Position { get; }

    /// <summary>The aggregate function that joins texts with a separator.</summary>
    public abstract string Concatenate { get; }

    /// <summary>The table option that stores short rows in their primary key's index, where the database can.</summary>
    public abstract string StoredInKey { get; }

    /// <summary>Selects the names of all tables in <c>@schema</c>.</summary>
    public abstract string TableNames { get; }

    /// <summary>
    /// Counts the tables and indexes that are called <c>@name</c>, given as <see cref="Table"/> returns it.
    /// </summary>
    public abstract string CountNamed { get; }

    /// <summary>
    /// Selects a row for each column of each unique key in <c>@schema</c>: the table's name, an identifier of the key,
    /// and the column's name. Partial indexes are left out.
    /// </summary>
    public abstract string UniqueKeyColumns { get; }

    /// <summary>Returns a table's name, qualified and quoted for use in SQL.</summary>
    public abstract string Table(string schema, string name);

    /// <summary>An expression for a random integer from 0 to <paramref name="bound"/> minus one.</summary>
    public abstract string RandomBelow(long bound);

    public abstract string IsFalse(string column);

    /// <summary>The condition that a binary column contains the bytes of a parameter.</summary>
    public abstract string HasBytes(string column, string parameter);

    /// <summary>
    /// The condition that a column is among a query's rows, skipping rows that another transaction has locked.
    /// </summary>
    public abstract string AmongUnlocked(string column, string query);

    /// <summary>The condition that a column has one of the texts of a <see cref="List"/>.</summary>
    public abstract string Among(string column, string parameter);

    /// <summary>Packs strings into one parameter value, for <see cref="Among"/> and <see cref="Rows"/>.</summary>
    public abstract object List(IEnumerable<string> texts);

    /// <summary>A subquery with a row for each text of a <see cref="List"/>.</summary>
    public abstract string Rows(string parameter, string column);

    /// <summary>
    /// A subquery with a row for each key of <see cref="Keys"/>: <c>slot</c> (its index, from 0), <c>id</c>,
    /// <c>number1</c> and <c>number2</c>.
    /// </summary>
    public abstract string KeyRows { get; }

    /// <summary>The parameters of a statement with <see cref="KeyRows"/>.</summary>
    public abstract (string Name, object Value)[] Keys(IReadOnlyList<QueryKey> keys);

    /// <summary>
    /// A join that looks up the table once for each row on its left side, whatever the planner estimates.
    /// </summary>
    public abstract string LookUp(string table, string alias, string condition);

    /// <summary>Like <see cref="LookUp"/>, but joins only the first rows in the given order.</summary>
    public abstract string LookUpFirst(string table, string alias, string condition, string order, int rows);

    /// <summary>A left join of the first row in the given order.</summary>
    public abstract string LeftJoinFirst(string table, string alias, string condition, string order);

    /// <summary>A table with a row for each element of a JSON array, in the column <c>value</c>.</summary>
    public abstract string JsonElements(string parameter);

    /// <summary>
    /// The statements that a table without a primary key needs, so that PostgreSQL allows deleting its rows under
    /// logical replication. SQLite needs none.
    /// </summary>
    public abstract IReadOnlyList<string> ReplicateWithoutKey(string table);

    /// <summary>
    /// The statements that serialize transactions on a table: a transaction that runs them waits until every other one
    /// that has run them has ended. Other reads and writes of the table are not blocked.
    /// </summary>
    public abstract IReadOnlyList<StoreStatement> RunAloneOn(string table);
}
