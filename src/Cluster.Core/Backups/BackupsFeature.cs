using ActorCluster.Background;
using ActorCluster.Controllers;
using ActorCluster.Diagnosis;
using ActorCluster.Files;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Backups;

/// <summary>
/// Adds the tables for backups and, if a backup folder is configured, the <see cref="BackupController"/>.
/// </summary>
internal sealed class BackupsFeature : NodeFeature
{
    public static readonly IReadOnlyList<Migration> Tables =
    [
        new("backups", 1, BackupFolder.Statements),
        new("restores", 1, BackupOrigin.Statements),
    ];

    private readonly BackupController? _backups;
    private readonly Calendar? _calendar;
    private TaskRunner? _tasks;

    public BackupsFeature(NodeState node, ControllerRegistry controllers, BackupOptions options, FileContents files)
    {
        if (options.Folder.Length == 0)
            return;
        _calendar = new Calendar(options.Schedule, TimeZoneInfo.Local);
        _backups = new BackupController(node.Store, options, node.Clock) { Files = options.Files ? files : null };
        controllers.Add(
            BackupController.Name,
            null,
            services => _backups.NewTerm(_tasks!, services.GetRequiredService<ILogger<BackupController>>()),
            mayOutliveTerm: true
        );
    }

    public override IReadOnlyList<Migration> Migrations => Tables;

    public override IEnumerable<Finding?> Warnings => _backups?.Warnings ?? [];

    public override void Configure(NodeContext context)
    {
        _tasks = context.Tasks;
    }
}
