using System.Security.Claims;
using ActorCluster.Common;

namespace ActorCluster.WebPush;

/// <summary>
/// The options of Web Push. The configuration's section <c>WebPush</c> overrides those from code. Give every node the
/// same.
/// </summary>
public sealed class WebPushOptions
{
    /// <summary>
    /// Whether a notification shows the author, the room's title and the first 200 characters. Otherwise it says only
    /// "New message". Push services cannot read it either way, but a locked screen may show it.
    /// </summary>
    /// <remarks>
    /// A device whose cookie is not persistent gets no text, because its user may have closed the browser.
    /// </remarks>
    public bool ShowsText { get; set; }

    /// <summary>
    /// The origins of the push services to which nodes may send, separated by commas. A host may begin with <c>*.</c>.
    /// The default has those of Chrome, Firefox, Safari and Edge. An empty text turns Web Push off.
    /// </summary>
    public string Services { get; set; } =
        "https://fcm.googleapis.com, https://jmt17.google.com, https://*.push.services.mozilla.com, "
        + "https://*.push.apple.com, https://*.notify.windows.com";

    /// <summary>
    /// The <c>mailto:</c> or <c>https:</c> URL at which push services can reach you. By default it is the origin of the
    /// page that has subscribed.
    /// </summary>
    public string Contact { get; set; } = "";

    /// <summary>
    /// Decides before each push whether the sign-in with which the device has subscribed is still valid. If not, the
    /// device is forgotten. If it throws, the push is retried. With <c>AddClusterAccounts</c> you do not need it.
    /// </summary>
    /// <remarks>It gets the services of a scope without a request, and has 10 s.</remarks>
    public Func<IServiceProvider, ClaimsPrincipal, CancellationToken, Task<bool>>? IsSignedIn { get; set; }

    internal IEnumerable<string> Validate()
    {
        foreach (var service in CommaList.Split(Services).Where(service => !PushServices.IsValid(service)))
            yield return $"WebPush:Services has '{service}'; give origins such as https://*.push.apple.com.";
        if (Contact.Trim().Length > 0 && !PushClient.IsContact(Contact.Trim()))
            yield return $"WebPush:Contact is '{Contact}'; give a URL such as mailto:admin@example.com.";
    }
}
