using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

/// <summary>Stands in for a model: it repeats the question, word by word.</summary>
internal sealed class Parrot : IChatClient
{
    public async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        foreach (var word in messages.Last().Text.Split(' '))
        {
            yield return new(ChatRole.Assistant, $"{word} ");
            await Task.Delay(300, cancellationToken);
        }

        yield return new(ChatRole.Assistant, "Squawk!") { FinishReason = ChatFinishReason.Stop };
    }

    public Task<ChatResponse> GetResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        CancellationToken cancellationToken = default
    ) => GetStreamingResponseAsync(messages, options, cancellationToken).ToChatResponseAsync(cancellationToken);

    public object? GetService(Type serviceType, object? serviceKey = null) => null;

    public void Dispose() { }
}
