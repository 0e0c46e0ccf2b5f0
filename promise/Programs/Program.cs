using Promise;
using Promise.Api;
using Promise.Chat;
using Promise.Current;
using Promise.Engine;
using Promise.Servers;
using Promise.Stores;
using Promise.Tool;

// One program a run; each checks its own answers.
using var scratch = new Scratch();
using var postgres = new SharedPostgres();
switch (args)
{
    case ["entities"]:
        return await Check.RunAsync(args[0], Entities.Checks(scratch.Folder));
    case ["faults"]:
        return await Check.RunAsync(args[0], Faults.Checks);
    case ["own-store"]:
        return await Check.RunAsync(args[0], OwnStore.Checks(scratch.Folder));
    case ["readme-server", var server]:
        return await Check.RunAsync(args[0], ReadmeServer.Checks(server, scratch.Folder));
    case ["chat", var sample]:
        return await Check.RunAsync(args[0], Chatting.Checks(sample, scratch.Folder));
    case ["stores", var stores, var sample, var tool, var successor]:
        return await Check.RunAsync(args[0], ReleasedStores.Checks(stores, sample, tool, successor, scratch.Folder));
    case ["tool", var tool, var store]:
        return await Check.RunAsync(args[0], Verbs.Checks(tool, store, scratch.Folder));
    case ["api", var lists, .. var builds]:
        return await Check.RunAsync(args[0], ReleasedApi.Checks(lists, builds));
    case ["databases", var checkout, .. var releases]:
        var databases = new ReleasedDatabases(new Build(checkout), scratch.Folder);
        return await Check.RunAsync(args[0], releases.SelectMany(release => databases.Checks(new Release(release))), atOnce: 2);
    case ["surface", var checkout, .. var releases]:
        var surface = new Surface(new Build(checkout), scratch.Folder);
        return await Check.RunAsync(args[0], surface.Checks([.. releases.Select(release => new Release(release))]));
    case ["beside", var checkout, var released, var release]:
        return await Check.RunAsync(args[0], new Beside(new Build(checkout), new Build(released), new Release(release), scratch.Folder).Checks());
    case ["record", var checkout, var release]:
        await new Surface(new Build(checkout), scratch.Folder).WriteAsync(new Release(release));
        await new DatabaseRecorder(new Build(checkout), new Release(release), scratch.Folder).WriteAsync();
        return 0;
    case ["write-api", var into, .. var assemblies]:
        foreach (var assembly in assemblies) ReleasedApi.Write(assembly, into);
        return 0;
    case ["write-stores", var sample, var into]:
        await StoreWriter.WriteSqliteAsync(sample, Path.Combine(into, "sqlite"));
        await StoreWriter.WritePostgresAsync(sample, Path.Combine(into, "postgres"));
        await StoreWriter.WriteLossAsync(sample, Path.Combine(into, "loss"));
        return 0;
    default:
        Console.Error.WriteLine($"'{string.Join(' ', args)}' names no program; see promise/README.md.");
        return 64;
}
