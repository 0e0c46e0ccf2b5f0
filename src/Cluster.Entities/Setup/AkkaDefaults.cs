using System.Globalization;
using ActorCluster.Common;
using ActorCluster.Leases;
using ActorCluster.Links;
using ActorCluster.Membership;
using ActorCluster.Sharding;
using Akka.Configuration;

namespace ActorCluster.Hosting;

/// <summary>
/// Builds the HOCON settings that ActorCluster needs for the whole actor system. They are fallbacks, so the
/// application's own values take precedence.
/// </summary>
/// <remarks>
/// <para>
/// The failure detector only has to find paused or partitioned nodes. A crash is detected at once, because the
/// operating system or the database releases a lock that the process held. The intervals of gossip, leader actions and
/// the reaper are short so that downed nodes are removed sooner. The timeout of <c>before-service-unbind</c> leaves
/// time for the <c>ControllerStop</c> hook, because the node that takes over the controller waits for it.
/// </para>
/// <para>
/// Under <c>akka.remote.dot-netty.tcp</c>, the transport also reads <c>hostname</c>, <c>port</c>, their <c>public-</c>
/// forms, <c>dns-use-ipv6</c> and <c>applied-adapters</c>.
/// </para>
/// </remarks>
internal static class AkkaDefaults
{
    public static Config For(ClusterOptions options)
    {
        _ = NodeLink.TryParse(options.Node.Link, out var link);
        var isMapped = NodeLink.TryParse(options.Node.Bind, out var bound);
        if (!isMapped)
            bound = link;
        var roles = string.Join(", ", CommaList.Split(options.Node.Roles).Select(Quote));
        var publicAddress = isMapped ? $"public-hostname = \"{link.Host}\", public-port = {link.Port}" : "";
        var heartbeatMs = (long)options.Downing.Heartbeat.TotalMilliseconds;
        var heartbeatPauseMs = (long)options.Downing.HeartbeatPause.TotalMilliseconds;

        // A longer heartbeat interval is taken as a sign that CPU is scarce, so the scheduler ticks less often too.
        var tickMs = Math.Clamp(heartbeatMs / 50, 10, 50);
        var connectionTimeoutMs = 15_000 + 5 * (long)options.Downing.StableAfter.TotalMilliseconds;
        var unbindTimeoutMs = 5_000 + (long)options.Hooks.ControllerStopTimeout.TotalMilliseconds;
        return ConfigurationFactory
            .ParseString(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $$"""
                    {{StoreLease.DefaultSettings}}
                    akka {
                      actor.provider = cluster
                      loggers = ["{{typeof(ManagedClusterLogger).AssemblyQualifiedName}}"]
                      # Slower heartbeats suggest that CPU is scarce, and an idle node spends a fifth of its CPU time on
                      # scheduler ticks. With the default heartbeat, this is Akka's default.
                      scheduler.tick-duration = {{tickMs}}ms
                      remote {
                        # A node that restarts on its old address can reconnect almost immediately.
                        retry-gate-closed-for = 500ms
                        transport-failure-detector {
                          heartbeat-interval = {{heartbeatMs}}ms
                          # After a network outage, the kernel may take half a minute to retransmit on an old
                          # connection, while a new connection works immediately.
                          acceptable-heartbeat-pause = {{heartbeatPauseMs + 2_000}}ms
                        }
                        # Akka.Remote.Hosting sets the addresses under this name, so our transport uses it too.
                        dot-netty.tcp {
                          transport-class = "{{typeof(LinkTransport).AssemblyQualifiedName}}"
                          hostname = "{{bound.Host}}"
                          port = {{bound.Port}}
                          {{publicAddress}}
                          # A member is dialled repeatedly for this long, while messages to it are buffered. The split
                          # brain resolver decides much earlier, unless the database is unavailable.
                          connection-timeout = {{connectionTimeoutMs}}ms
                          # The coordinator of 256 shards of several types sends its whole state in one message.
                          maximum-frame-size = 4MiB
                        }
                      }
                      cluster {
                        roles = [{{roles}}]
                        downing-provider-class = "{{typeof(DowningProvider).AssemblyQualifiedName}}"
                        # The membership table decides which nodes may join, and when to try another member.
                        retry-unsuccessful-join-after = off
                        min-nr-of-members = 1
                        # With scheduler ticks of 100 ms, all three run at every tick.
                        gossip-interval = 190ms
                        leader-actions-interval = 90ms
                        unreachable-nodes-reaper-interval = 190ms
                        failure-detector {
                          heartbeat-interval = {{heartbeatMs}}ms
                          # Use a fixed deadline. The default detector is slower for a member whose heartbeats were
                          # irregular, and a node that detects only one of two lost members believes that it is on the
                          # larger side.
                          implementation-class = "Akka.Remote.DeadlineFailureDetector, Akka.Remote"
                          acceptable-heartbeat-pause = {{heartbeatPauseMs}}ms
                          # Each node decides from its own observations, so it must monitor all others.
                          monitored-by-nr-of-members = 100
                        }
                      }
                      coordinated-shutdown {
                        # The host, not Akka, ends the process or restarts the node.
                        exit-clr = off
                        run-by-clr-shutdown-hook = off
                        phases.before-service-unbind.timeout = {{unbindTimeoutMs}}ms
                      }
                    }
                    """
                )
            )
            .WithFallback(ShardRegions.Config);
    }

    /// <summary>Formats a value as a quoted HOCON string.</summary>
    private static string Quote(string value)
    {
        var escaped = value
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal);
        return $"\"{escaped}\"";
    }
}
