using ActorCluster.Releases;

using var scratch = new Scratch();
using var postgres = new SharedPostgres();
switch (args)
{
    case ["data", var checkout]:
        var build = new Build(checkout);
        var databases = new ReleasedDatabases(build, scratch.Folder);
        IEnumerable<Check> checks =
        [
            .. Release.All.Reverse().SelectMany(databases.Checks),
            .. new ClassicDatabases(build, scratch.Folder).Checks(),
            .. new Surface(build, scratch.Folder).Checks(Release.Last),
        ];
        return await Check.RunAsync(checks, atOnce: 3);
    case ["beside", var checkout, var last, var older]:
        return await Check.RunAsync(
            new Beside(new Build(checkout), new Build(last), new Build(older), scratch.Folder).Checks()
        );
    case ["record", var checkout]:
        await new Surface(new Build(checkout), scratch.Folder).WriteAsync(Release.Last);
        await new DatabaseRecorder(new Build(checkout), Release.Last, scratch.Folder).WriteAsync();
        return 0;
    default:
        Console.Error.WriteLine($"'{string.Join(' ', args)}' is not known; see tests/releases/README.md.");
        return 64;
}
