using System.Text.Json.Nodes;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.Nemesis.Replicas;

/// <summary>The Deployment that Helm renders from <c>deploy/helm</c>.</summary>
internal sealed class RenderedChart(JsonNode spec)
{
    public int Replicas => (int)spec["replicas"]!;

    public int MaxSurge => (int)spec["strategy"]!["rollingUpdate"]!["maxSurge"]!;

    public int MaxUnavailable => (int)spec["strategy"]!["rollingUpdate"]!["maxUnavailable"]!;

    public TimeSpan Grace => Seconds(PodSpec["terminationGracePeriodSeconds"]);

    public TimeSpan PreStop => Seconds(Container["lifecycle"]!["preStop"]!["sleep"]!["seconds"]);

    private JsonNode PodSpec => spec["template"]!["spec"]!;

    private JsonNode Container => PodSpec["containers"]![0]!;

    public static async Task<RenderedChart> RenderAsync() =>
        new(
            JsonNode.Parse(
                await Shell.RunAsync(
                    $"""
                    PATH=$PATH:$TOOLS_HOME/.cache/actorcluster/kubernetes/bin
                    helm template chat '{AppContext.BaseDirectory}helm' -s templates/deployment.yaml \
                      --set image=sample,secret.name=chat | kubectl label --local -f - -o json rendered=yes
                    """
                )
            )!["spec"]!
        );

    public int PortOf(string name) =>
        (int)Container["ports"]!.AsArray().Single(port => (string?)port!["name"] == name)!["containerPort"]!;

    public (Uri Url, TimeSpan Period, TimeSpan Timeout, int Failures) Probe(string name, string address)
    {
        var probe = Container[name]!;
        var url = new Uri($"http://{address}:{PortOf((string)probe["httpGet"]!["port"]!)}{probe["httpGet"]!["path"]}");
        return (
            url,
            Seconds(probe["periodSeconds"]),
            Seconds(probe["timeoutSeconds"]),
            (int)probe["failureThreshold"]!
        );
    }

    /// <summary>Returns a pod's variables as <c>NAME=value</c>, with its volumes below a folder.</summary>
    public IEnumerable<string> EnvironmentOf(string pod, string address, string folder)
    {
        var volumes = Container["volumeMounts"]!.AsArray().Select(mount => (string?)mount!["mountPath"]).ToList();
        var referenced = new Dictionary<string, string>
        {
            ["metadata.name"] = pod,
            ["status.podIP"] = address,
            ["secret"] = "the secret of the replicas",
            ["postgres"] = PostgresHost.ConnectionString(),
        };
        foreach (var variable in Container["env"]!.AsArray())
        {
            var value = variable!["valueFrom"] is { } from
                ? referenced[(string)(from["fieldRef"]?["fieldPath"] ?? from["secretKeyRef"]!["key"])!]
                : (string?)variable["value"];
            yield return $"{variable["name"]}={(volumes.Contains(value) ? folder : "")}{value}";
        }
    }

    private static TimeSpan Seconds(JsonNode? number) => TimeSpan.FromSeconds((int)number!);
}
