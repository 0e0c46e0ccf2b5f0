using System.Text.Json;
using Microsoft.Extensions.AI;

namespace ActorCluster.AI;

/// <summary>
/// Interprets the updates of one call to a chat client. A client that invokes tools asks the model again after their
/// results, so a call has one or more <i>rounds</i>. Only the last round decides whether the answer is complete.
/// </summary>
internal sealed class ModelRounds(IList<AITool>? tools)
{
    private const string RefusalCode = "Refusal";
    private const int IndentationMax = 80;

    /// <summary>Some chat clients pass their server's own word on.</summary>
    private static readonly ChatFinishReason[] s_cutShort =
    [
        ChatFinishReason.Length,
        ChatFinishReason.ContentFilter,
        new("max_tokens"),
        new("error"),
        new("abort"),
        new("insufficient_system_resource"),
        new("model_length"),
        new("pause_turn"),
        new("model_context_window_exceeded"),
    ];

    private ChatFinishReason? _finishReason;
    private ErrorContent? _error;
    private string _indentation = "";
    private bool _hasMalformedCall;
    private bool _hasText;
    private bool _roundHasText;
    private ChatResponseUpdate? _lastWithText;
    private bool _isAfterGap;

    public int ToolResults { get; private set; }

    /// <summary>Whether the model has called a tool whose result is still to come.</summary>
    public bool AwaitsTool { get; private set; }

    /// <summary>Whether another call would repeat neither text nor a tool, and could end differently.</summary>
    public bool MayRetry => IsBlank && _finishReason is null;

    /// <summary>Whether the model has sent neither text nor a tool call.</summary>
    public bool IsBlank => !(_hasText || ToolResults > 0 || AwaitsTool);

    /// <summary>Returns the text that an update adds to the answer. Reasoning is not part of it.</summary>
    public string Take(ChatResponseUpdate update)
    {
        var text = "";
        SeparateMessages(update);
        foreach (var content in ContentsOf(update))
        {
            switch (content)
            {
                case TextContent { Text.Length: > 0 } piece when update.Role != ChatRole.Tool:
                    text += Add(piece.Text);
                    break;
                case ErrorContent error:
                    _error = error;
                    text += error.ErrorCode == RefusalCode ? Add(error.Message) : "";
                    break;
                case FunctionCallContent call:
                    _hasMalformedCall |= IsMalformed(call);
                    AwaitsTool = true;
                    break;
                case FunctionResultContent:
                    AwaitsTool = _roundHasText = false;
                    ToolResults++;
                    _finishReason = null;
                    break;
            }
        }
        _finishReason = FinishReasonOf(update) ?? _finishReason;
        AwaitsTool |= update.FinishReason == ChatFinishReason.ToolCalls;
        return text;
    }

    /// <summary>Returns why the answer is incomplete if the updates end here; null if it is complete.</summary>
    public string? Judge(bool needsFinishReason)
    {
        if (JudgeRound(needsFinishReason) is { } reason)
            return reason;
        if (AwaitsTool)
            return "The model called a tool that was not invoked. Build the chat client with UseFunctionInvocation, "
                + "check its MaximumIterationsPerRequest, and use no tools that need approval.";
        return _roundHasText ? null : "The model ended without the text of an answer.";
    }

    /// <summary>
    /// Returns why the round that has just ended is broken; null if its tools may run. Chat clients invoke even a call
    /// that was cut off, with default values for its arguments.
    /// </summary>
    public string? JudgeRound(bool needsFinishReason)
    {
        if (_error is not null)
            return _error.ErrorCode switch
            {
                RefusalCode => "The model refused to answer.",
                null => "The model reported an error in its stream.",
                var code => $"The model reported the error '{code}'.",
            };
        if (_finishReason is { } reason && s_cutShort.Contains(reason))
            return $"The model stopped with the finish reason {reason}.";
        if (_finishReason is null && needsFinishReason)
            return "The model's answer ended without a finish reason.";
        return _hasMalformedCall ? "The model called a tool with arguments that cannot be read." : null;
    }

    private static ChatFinishReason? FinishReasonOf(ChatResponseUpdate update) =>
        RawUpdates.StopReasonOf(update) is { } reason && s_cutShort.Contains(new(reason))
            ? new(reason)
            : update.FinishReason;

    private static IList<AIContent> ContentsOf(ChatResponseUpdate update)
    {
        if (RawUpdates.RefusalOf(update) is { } refusal)
            return [new ErrorContent(refusal) { ErrorCode = RefusalCode }];
        return RawUpdates.HasError(update) ? [new ErrorContent("")] : update.Contents;
    }

    /// <summary>
    /// Some servers send no arguments as an empty text, which fails to parse too. For a tool with parameters, that
    /// cannot be told from a call that was cut off.
    /// </summary>
    private bool IsMalformed(FunctionCallContent call) =>
        call.Exception?.GetBaseException() is { } cause
        && (
            cause is not JsonException
            || !cause.Message.Contains("any JSON tokens", StringComparison.Ordinal)
            || HasParameters(call.Name)
        );

    private bool HasParameters(string name) =>
        tools?.FirstOrDefault(tool => tool.Name == name)
            is AIFunction { JsonSchema: { ValueKind: JsonValueKind.Object } schema }
        && schema.TryGetProperty("properties", out var parameters)
        && parameters.GetPropertyCount() > 0;

    /// <summary>
    /// A tool that the provider runs divides one response into several messages. Another id alone does not show that,
    /// because some servers give each piece its own.
    /// </summary>
    private void SeparateMessages(ChatResponseUpdate update)
    {
        var wasAfterGap = _isAfterGap;
        _isAfterGap = update.Text.Length == 0;
        if (_isAfterGap)
            return;
        if (wasAfterGap && _lastWithText is { MessageId.Length: > 0 } last && update.MessageId is { Length: > 0 } id)
            _roundHasText &= id == last.MessageId || update.ResponseId != last.ResponseId;
        _lastWithText = update;
    }

    private string Add(string piece)
    {
        if (_roundHasText)
            return piece;
        piece = (_indentation + piece).TrimStart('\r', '\n');
        _indentation = string.IsNullOrWhiteSpace(piece) && piece.Length <= IndentationMax ? piece : "";
        if (string.IsNullOrWhiteSpace(piece))
            return "";
        var separator = _hasText ? "\n\n" : "";
        _hasText = _roundHasText = true;
        return separator + piece;
    }
}
