using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>
/// Gives the room hub the application's global hub options, except that the maximum message size is the frame size
/// limit of the client protocol.
/// </summary>
internal sealed class RoomHubOptions(IOptions<HubOptions> allHubs) : IConfigureOptions<HubOptions<RoomHub>>
{
    public void Configure(HubOptions<RoomHub> options)
    {
        new HubOptionsSetup<RoomHub>(allHubs).Configure(options);
        options.MaximumReceiveMessageSize = GatewayLimits.FrameBytes;
    }
}
