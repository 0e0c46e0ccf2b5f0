using System.Runtime.InteropServices;
using ActorCluster.Demo.Nodes;
using Microsoft.Data.Sqlite;

namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>
/// The sample server, but for one message that it takes out of its store when it has stopped: whoever looks for lost
/// messages must find it.
/// </summary>
internal static class LossyServer
{
    public static async Task<int> RunAsync(string[] arguments)
    {
        var told = new TaskCompletionSource();
        using var stop = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal =>
        {
            signal.Cancel = true;
            told.TrySetResult();
        });
        var store = arguments[Array.IndexOf(arguments, "--Cluster:Store:Sqlite") + 1];
        await using var server = NodeProcess.Start([SampleNode.Assembly, .. arguments], store + ".lossy.log");
        await told.Task;
        var code = await server.StopAsync(TimeSpan.FromSeconds(30));
        using var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder { DataSource = store, Pooling = false }.ConnectionString
        );
        connection.Open();
        using var lose = connection.CreateCommand();
        lose.CommandText =
            "DELETE FROM ac_journal WHERE ordering = (SELECT max(ordering) FROM ac_journal WHERE manifest = 'room.message.v1')";
        return lose.ExecuteNonQuery() == 1 ? code ?? 1 : 2;
    }
}
