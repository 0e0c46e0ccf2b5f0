using ActorCluster.Background;
using ActorCluster.Backups;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Files;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

[assembly: Module<BackupsFeature>]

namespace ActorCluster.Backups;

/// <summary>
/// Adds the tables for backups and, if a backup folder is configured, the <see cref="BackupController"/>.
/// </summary>
internal sealed class BackupsFeature : NodeFeature, IClusterCheck, IModule
{
    public static IReadOnlyList<Migration> Tables { get; } =
    [new("backups", 1, BackupFolder.Statements), new("restores", 1, BackupOrigin.Statements)];

    private readonly BackupController? _backups;
    private readonly BackupWatch _watch;
    private TaskRunner? _tasks;

    public BackupsFeature(NodeState node, ControllerRegistry controllers, ClusterOptions settings, FileContents files)
    {
        var options = settings.Backup;
        _watch = new(node.Store, options);
        if (options.Folder.Length == 0)
            return;

        _backups = new BackupController(node.Store, options, node.Clock) { Files = options.Files ? files : null };
        controllers.Add(
            BackupController.Name,
            null,
            services => _backups.NewTerm(_tasks!, services.GetRequiredService<ILogger<BackupController>>()),
            mayOutliveTerm: true
        );
    }

    public static IReadOnlyList<(string Name, Type Type)> Sections => [("Backup", typeof(BackupOptions))];

    public static IEnumerable<string> Validate(ClusterOptions options) =>
        options.Backup.Validate(TimeProvider.System.GetUtcNow());

    public Task<Finding[]> CheckAsync(StoreSession db, TimeSpan grace) => _watch.CheckAsync(db, grace);

    public override IEnumerable<Finding?> Warnings => _backups?.Warnings ?? [];

    public override void Configure(NodeContext context)
    {
        _tasks = context.Tasks;
        _watch.ExpectsFirst = context.Services.GetService<IHostEnvironment>()?.IsDevelopment() != true;
    }
}
