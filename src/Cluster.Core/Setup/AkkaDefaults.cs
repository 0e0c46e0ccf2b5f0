using System.Globalization;
using ActorCluster.Common;
using ActorCluster.Leases;
using ActorCluster.Links;
using ActorCluster.Membership;
using ActorCluster.Sharding;
using Akka.Configuration;
using Akka.Hosting.Logging;

namespace ActorCluster.Hosting;

/// <summary>What we set for the whole actor system, as fallbacks: a value of the program's own wins.</summary>
internal static class AkkaDefaults
{
    public static Config For(ClusterOptions options)
    {
        _ = NodeLink.TryParse(options.Node.Link, out var link);
        var isMapped = NodeLink.TryParse(options.Node.Bind, out var bound);
        if (!isMapped)
            bound = link;
        var roles = string.Join(
            ", ",
            CommaList
                .Split(options.Node.Roles)
                .Select(r =>
                    $"\"{r.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\""
                )
        );
        return ConfigurationFactory
            .ParseString(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $$"""
                    {{StoreLease.DefaultSettings}}
                    akka {
                      actor.provider = cluster
                      loggers = ["{{typeof(LoggerFactoryLogger).AssemblyQualifiedName}}"]
                      # Whoever slows the heartbeats is short of CPU, of which a node that idles spends a fifth on waking for this. By default it is Akka's own.
                      scheduler.tick-duration = {{Math.Clamp(
                        (long)options.Downing.Heartbeat.TotalMilliseconds / 50,
                        10,
                        50
                    )}}ms
                      remote {
                        # A node that comes back on its old address is let in at once.
                        retry-gate-closed-for = 500ms
                        transport-failure-detector {
                          heartbeat-interval = {{(long)options.Downing.Heartbeat.TotalMilliseconds}}ms
                          # After an outage of the network the kernel may try an old connection again only after half a minute; a new one is there at once.
                          acceptable-heartbeat-pause = {{(long)options.Downing.HeartbeatPause.TotalMilliseconds
                        + 2_000}}ms
                        }
                        # Under this name Akka.Remote.Hosting sets addresses.
                        dot-netty.tcp {
                          transport-class = "{{typeof(LinkTransport).AssemblyQualifiedName}}"
                          hostname = "{{bound.Host}}"
                          port = {{bound.Port}}
                          {{(isMapped ? $"public-hostname = \"{link.Host}\", public-port = {link.Port}" : "")}}
                          # A member is dialled again and again for so long, and messages to it wait. The resolver has decided long before, unless the store is away.
                          connection-timeout = {{15_000 + 5 * (long)options.Downing.StableAfter.TotalMilliseconds}}ms
                          # The coordinator of 256 shards of several types sends its whole state in one message.
                          maximum-frame-size = 4MiB
                        }
                      }
                      cluster {
                        roles = [{{roles}}]
                        downing-provider-class = "{{typeof(DowningProvider).AssemblyQualifiedName}}"
                        # Who is let in, and when to ask another one, is decided by the store's rows.
                        retry-unsuccessful-join-after = off
                        min-nr-of-members = 1
                        # The scheduler waits for its first tick after an interval, so these are 200 and 100 ms with ticks of 10, 50 or 100 ms.
                        gossip-interval = 190ms
                        leader-actions-interval = 90ms
                        unreachable-nodes-reaper-interval = 190ms
                        failure-detector {
                          heartbeat-interval = {{(long)options.Downing.Heartbeat.TotalMilliseconds}}ms
                          # By the clock alone: the default one is the slower the less even heartbeats were, and a node that finds one of two lost before the other takes itself for the larger side.
                          implementation-class = "Akka.Remote.DeadlineFailureDetector, Akka.Remote"
                          acceptable-heartbeat-pause = {{(long)options.Downing.HeartbeatPause.TotalMilliseconds}}ms
                          # Each node judges by what it hears itself, so it must listen to all.
                          monitored-by-nr-of-members = 100
                        }
                      }
                      coordinated-shutdown {
                        # The host ends the process, or begins anew.
                        exit-clr = off
                        run-by-clr-shutdown-hook = off
                        phases.before-service-unbind.timeout = {{5_000
                        + (long)options.Hooks.ControllerStopsWithin.TotalMilliseconds}}ms
                      }
                    }
                    """
                )
            )
            .WithFallback(ShardRegions.Config);
    }
}
