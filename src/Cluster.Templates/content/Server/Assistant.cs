using System.ClientModel;
using System.ClientModel.Primitives;
using ActorCluster.AI;
using ActorCluster.Users;
using Akka.Hosting;
using Microsoft.Extensions.AI;

namespace Server;

/// <summary>A language model that takes part in the chat, if the setting <c>Assistant:Model</c> names one.</summary>
public static class Assistant
{
    public static readonly UserProfile Profile = new("assistant", "Assistant");

    public static bool IsConfigured(IConfiguration settings) => !string.IsNullOrWhiteSpace(settings["Assistant:Model"]);

    public static AkkaConfigurationBuilder WithConfiguredAssistant(
        this AkkaConfigurationBuilder akka,
        IConfiguration settings
    )
    {
        if (!IsConfigured(settings))
            return akka;
        var client = new OpenAI.Chat.ChatClient(
            settings["Assistant:Model"],
            new ApiKeyCredential(settings["Assistant:Key"] is { Length: > 0 } key ? key : "none"),
            new()
            {
                Endpoint = settings["Assistant:Url"] is { Length: > 0 } url ? new Uri(url) : null,
                RetryPolicy = new ClientRetryPolicy(maxRetries: 0), // The assistant retries by itself.
            }
        ).AsIChatClient();
        return akka.WithAssistant(Profile.Id, options =>
        {
            options.Client = _ => client;
            options.Instructions =
                "You are the assistant in a team's chat. Answer briefly, in Markdown. "
                + "Each message begins with its author's name and id. Call people by their names, and never show an id.";
            options.DisplayNames = true;
            options.MergeWithin = TimeSpan.FromSeconds(3);
        });
    }
}
