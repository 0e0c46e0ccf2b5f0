using ActorCluster.Feed;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Reports;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorCluster.WebPush;

/// <summary>Adds Web Push to a server with the gateway. See docs/inbox.md.</summary>
public static class ClusterWebPush
{
    /// <summary>
    /// Sends each notice of an unread message to the browsers in which its recipient has subscribed. Call it on every
    /// node. Pages subscribe through the routes of <c>MapClusterApi</c>.
    /// </summary>
    /// <remarks>Invalid options end the node's start.</remarks>
    public static IServiceCollection AddClusterWebPush(
        this IServiceCollection services,
        Action<WebPushOptions>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(services);
        services.AddOptions<WebPushOptions>().Configure(configure ?? (_ => { })).BindConfiguration("WebPush");
        if (services.Any(service => service.ServiceType == typeof(PushFeature)))
            return services;
        return services
            .AddClusterGateway()
            .AddSingleton<PushServices>()
            .AddSingleton<PushKeys>()
            .AddSingleton<PushStore>()
            .AddSingleton<PushClient>()
            .AddSingleton<PushContent>()
            .AddSingleton<PushSender>()
            .AddSingleton<PushFeature>()
            .AddSingleton<IApiRoutes, PushRoutes>()
            .AddHostedService<Start>();
    }

    private sealed class Start(IServiceProvider services, IOptions<WebPushOptions> options) : HostLifecycle
    {
        public override Task StartingAsync(CancellationToken cancellationToken)
        {
            if (string.Join('\n', options.Value.Validate()) is { Length: > 0 } errors)
                throw new ClusterStartException(errors);
            if (services.GetRequiredService<PushServices>().IsEmpty)
                return Task.CompletedTask;
            var node = NodeModules.Of(services.GetRequiredService<AkkaConfigurationBuilder>());
            var store = services.GetRequiredService<PushStore>();
            node.Add(services.GetRequiredService<PushFeature>());
            node.Get<FeedFeature>()
                .AddNotices("web-push", new(), (_, _, notice, cancel) => store.EnqueueAsync(notice, cancel), store);
            var (inbox, reports) = (node.Get<OptionsFeature>().Options.Inbox, node.Get<ReportsFeature>());
            if (inbox.Reports)
                reports.Events.Add("web-push", [ReportEvents.Opened], async (_, _, _, report, cancel) =>
                {
                    var moderators = await reports.Store.ModeratorsAsync([report.Room]).ConfigureAwait(false);
                    await store.EnqueueAsync(report, moderators, inbox.NoticeDelay, cancel).ConfigureAwait(false);
                });
            return Task.CompletedTask;
        }
    }
}
