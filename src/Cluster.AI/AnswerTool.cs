using Microsoft.Extensions.AI;

namespace ActorCluster.AI;

/// <summary>
/// A tool within one answer. It gets that answer's services: a chat client is usually a singleton, and would pass the
/// root provider, whose scoped services all users share.
/// </summary>
/// <param name="tool">The application's tool.</param>
/// <param name="services">The answer's scope.</param>
/// <param name="check">Throws if the tool must not start.</param>
internal sealed class AnswerTool(AIFunction tool, IServiceProvider services, Func<Task> check)
    : DelegatingAIFunction(tool)
{
    /// <summary>Copies options. A tool that needs approval stays as it is, so that the client recognizes it.</summary>
    public static ChatOptions? WrapAll(ChatOptions? options, IServiceProvider services, Func<Task> check)
    {
        var copy = options?.Clone();
        copy?.Tools = copy.Tools?.Select(Wrap).ToList();
        return copy;

        AITool Wrap(AITool tool) =>
            tool is AIFunction function and not ApprovalRequiredAIFunction
                ? new AnswerTool(function, services, check)
                : tool;
    }

    protected override async ValueTask<object?> InvokeCoreAsync(
        AIFunctionArguments arguments,
        CancellationToken cancellationToken
    )
    {
        await check().ConfigureAwait(false);
        cancellationToken.ThrowIfCancellationRequested();
        arguments.Services = services;
        return await base.InvokeCoreAsync(arguments, cancellationToken).ConfigureAwait(false);
    }
}
