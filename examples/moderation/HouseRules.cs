using System.Text.RegularExpressions;
using ActorCluster.ChatRooms;

namespace Moderation;

/// <summary>Runs before a message or an edit is stored.</summary>
internal sealed partial class HouseRules : IMessageFilter
{
    public ValueTask<FilterResult> FilterAsync(OutgoingMessage message, CancellationToken cancel) =>
        new(
            message.Principal is null ? FilterResult.Pass // The server's own messages.
            : message.Text.Contains("://", StringComparison.Ordinal)
                ? FilterResult.Reject("Links are not allowed here.")
            : CardNumber().IsMatch(message.Text)
                ? FilterResult.Rewrite(CardNumber().Replace(message.Text, "[card number]"))
            : FilterResult.Pass
        );

    [GeneratedRegex(@"\b\d{4}([ -]?\d{4}){3}\b")]
    private static partial Regex CardNumber();
}
