using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Migrations.Operations;
using Microsoft.EntityFrameworkCore.Storage;

namespace Server;

/// <summary>Takes the place of EnsureCreated, which does nothing in a database that has the chat's tables.</summary>
public static class Tables
{
    public static async Task CreateMissingAsync(IServiceProvider services, CancellationToken cancel)
    {
        var accounts = services.GetRequiredService<Accounts>();
        var database = accounts.Database;
        database.SetCommandTimeout(TimeSpan.FromHours(1)); // A new index on a large table takes more than 30 s.
        var model = accounts.GetService<IDesignTimeModel>().Model;
        var names = accounts.GetService<ISqlGenerationHelper>();
        await using var transaction = await database.BeginTransactionAsync(cancel);
        var all = accounts.GetService<IMigrationsModelDiffer>().GetDifferences(null, model.GetRelationalModel());
        foreach (var command in accounts.GetService<IMigrationsSqlGenerator>().Generate([.. all.Where(IsDue)], model))
            await command.ExecuteNonQueryAsync(accounts.GetService<IRelationalConnection>(), null, cancel);

        // A table that lacks a column of the model stops the start, and not a user's request.
        foreach (var table in all.OfType<CreateTableOperation>())
        {
            var name = names.DelimitIdentifier(table.Name, table.Schema);
            var columns = table.Columns.Select(column => $"{name}.{names.DelimitIdentifier(column.Name)}");
            var query = $"SELECT {string.Join(", ", columns)} FROM {name} LIMIT 0";
            await database.ExecuteSqlRawAsync(query, cancel);
        }
        await transaction.CommitAsync(cancel);

        bool IsDue(MigrationOperation operation) =>
            operation switch
            {
                CreateIndexOperation index => IsMissing(index.Name, index.Schema),
                CreateSequenceOperation sequence => IsMissing(sequence.Name, sequence.Schema),
                ITableMigrationOperation part => IsMissing(part.Table, part.Schema),
                _ => true,
            };

        bool IsMissing(string name, string? schema) =>
            database.IsNpgsql()
                ? HasNoRow( // A table of the same name in the schema public is another application's.
                    $"""
                    SELECT 1 FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                    WHERE relname = CAST({name} AS name) AND nspname = coalesce(CAST({schema} AS name), current_schema())
                    """
                )
                : HasNoRow($"SELECT 1 FROM sqlite_master WHERE name = {name}");

        bool HasNoRow(FormattableString query) => database.SqlQuery<int>(query).ToList() is [];
    }
}
