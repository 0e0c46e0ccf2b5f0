using ActorCluster.Common;
using ActorCluster.Reports;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Adds handlers of reports to a node.</summary>
public static class ReportExtensions
{
    /// <summary>
    /// Adds a handler that learns of each new report and each decision. Add it on every node. Its calls are jobs of the
    /// kind <c>report-NAME</c>, which are retried for about a day.
    /// </summary>
    /// <typeparam name="T">The handler. It is taken from the call's service scope, or else created with it.</typeparam>
    /// <param name="akka">The builder inside <c>AddAkka</c>.</param>
    /// <param name="name">Letters, digits, '-', '_' or '.'.</param>
    /// <exception cref="ClusterStartException">The name is invalid, or in use.</exception>
    public static AkkaConfigurationBuilder WithReportHandler<T>(this AkkaConfigurationBuilder akka, string name)
        where T : class, IReportHandler
    {
        ArgumentNullException.ThrowIfNull(name);
        NodeModules
            .Of(akka)
            .Get<ReportsFeature>()
            .Events.Add(name, [ReportEvents.Opened, ReportEvents.Decided], (scope, _, type, report, cancel) =>
                ScopedInstance.CallAsync<T>(scope, handler =>
                    type == ReportEvents.Opened
                        ? handler.HandleOpenedAsync(report, cancel)
                        : handler.HandleDecidedAsync(report, cancel)
                )
            );
        return akka;
    }
}
