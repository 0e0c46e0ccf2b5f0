using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>Gives the room hub the application's options, but the frame size of the client protocol.</summary>
internal sealed class RoomHubOptions(IOptions<HubOptions> allHubs) : IConfigureOptions<HubOptions<RoomHub>>
{
    public void Configure(HubOptions<RoomHub> options)
    {
        new HubOptionsSetup<RoomHub>(allHubs).Configure(options);
        options.MaximumReceiveMessageSize = GatewayLimits.FrameBytes;
    }
}
