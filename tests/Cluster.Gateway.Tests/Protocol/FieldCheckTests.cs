using System.Text;

namespace ActorCluster.Gateway.Tests;

/// <summary>A command is rejected if a mistake would change its meaning, and only then.</summary>
public sealed class FieldCheckTests
{
    [Theory]
    [InlineData("reschedule", "'conference':'c','start':1900000000000", "starts")]
    [InlineData("reschedule", "'conference':'c','when':'tomorrow'", "when")]
    [InlineData("reschedule", "'conference':'c','starts':1900000000", "starts")]
    [InlineData("schedule", "'conference':'c','startsAt':1900000000000", "starts")]
    [InlineData("schedule", "'conference':'c','Lobby':true", "lobby")]
    [InlineData("schedule", "'conference':'c','people_max':5", "peopleMax")]
    [InlineData("create", "'conference':'c','lobby':true", "schedule")]
    [InlineData("create", "'room':'r','private':true", "private")]
    [InlineData("create", "'room':'r','isPrivate':true", "private")]
    [InlineData("create", "'room':'r','password':'1234'", "password")]
    [InlineData("create", "'room':'r','lobby':true", "lobby")]
    [InlineData("create", "'private':'r','peopleMax':5", "peopleMax")]
    [InlineData("schedule", "'conference':'c','password':'1234'", "password")]
    [InlineData("reschedule", "'conference':'c','starts':null,'lobby':true", "lobby")]
    [InlineData("edit", "'room':'r','seq':3,'text':'a','files':['9f']", "files")]
    [InlineData("do", "'room':'r','act':'ban','whom':'bob','until':1900000000000", "until")]
    [InlineData("block", "'direct':'bob','expiresAt':1900000000000", "expiresAt")]
    [InlineData("say", "'room':'r','text':'a','expires':1900000000000", "expires")]
    [InlineData("create", "'room':'r','titel':'T'", "title")]
    [InlineData("guestLink", "'conference':'c','expires':1900000000000", "until")]
    [InlineData("setData", "'room':'r','n':0", "'n'")]
    [InlineData("setData", "'room':'r','type':'t','value':{}", "data")]
    [InlineData("setData", "'room':'r','typ':'t','data':1", "type")]
    [InlineData("do", "'room':'r','act':'topic','topic':'T'", "text")]
    [InlineData("do", "'room':'r','act':'Title','text':5", "text")]
    [InlineData("do", "'room':'r','act':'invite,moderator','whom':'bob'", "act")]
    [InlineData("do", "'room':'r','act':'2','whom':'bob'", "act")]
    [InlineData("do", "'room':'r','act':'invite','whom':'bob','act':'ban'", "act")]
    [InlineData("do", "'conference':'c','act':'remove','participant':'bob'", "whom")]
    [InlineData("do", "'conference':'c','act':'send','kinds':['audio']", "media")]
    [InlineData("status", "'show':'away,busy'", "show")]
    [InlineData("status", "'show':'1'", "show")]
    [InlineData("status", "'show':'away','txt':'Lunch'", "text")]
    [InlineData("say", "'room':'r','direct':'bob','text':'secret'", "direct")]
    [InlineData("say", "'room':'r','text':'a','text':'b'", "text")]
    [InlineData("say", "'room':'r','text':'a','replyTo':3", "reply")]
    [InlineData("say", "'room':'r','text':'a','file':'9f'", "files")]
    [InlineData("react", "'room':'r','seq':3,'text':'x','off':'true'", "off")]
    [InlineData("block", "'direct':'bob','off':1", "off")]
    [InlineData("pinMessage", "'room':'r','seq':3,'off':true", "unpinMessage")]
    [InlineData("members", "'room':'r','limit':5,'invited':'yes'", "invited")]
    [InlineData("members", "'room':'r','limit':5,'cursor':'bob'", "behind")]
    [InlineData("directory", "'limit':5,'offset':5", "behind")]
    [InlineData("rooms", "'before':5", "after")]
    [InlineData("history", "'room':'r','after':0,'limit':5,'since':1900000000000", "since")]
    [InlineData("search", "'text':'a','limit':5,'after':7", "before")]
    [InlineData("search", "'text':'a','limit':5,'room':7", "room")]
    [InlineData("search", "'text':'a','limit':5,'autor':'bob'", "author")]
    [InlineData("search", "'text':'a','limit':5,'since':20991231", "since")]
    [InlineData("search", "'text':'a','limit':5,'until':2099", "until")]
    [InlineData("search", "'text':'a','limit':5,'until':20270131090000", "until")]
    [InlineData("attach", "'room':'r','name':'a','size':5", "bytes")]
    public void A_mistake_that_would_change_the_meaning_is_named(string command, string fields, string named) =>
        Assert.Contains(named, FaultOf(command, fields), StringComparison.Ordinal);

    [Theory]
    [InlineData("reschedule", "'conference':'c'")]
    [InlineData("reschedule", "'conference':'c','starts':null,'trace':'t'")]
    [InlineData("reschedule", "'conference':'c','starts':1900000000000,'start':1")]
    [InlineData("schedule", "'conference':'c','title':'Weekly'")]
    [InlineData("create", "'room':'r','private':false,'direct':'','conference':null,'lobby':false,'isPrivate':false")]
    [InlineData("create", "'private':'r','isPrivate':true")]
    [InlineData("setData", "'room':'r'")]
    [InlineData("setData", "'room':'r','type':'t','text':'','seq':0,'off':false,'key':'k'")]
    [InlineData("setData", "'room':'r','data':1,'trace':'t'")]
    [InlineData("do", "'room':'r','act':'topic'")]
    [InlineData("do", "'room':'r','act':'Invite','whom':'bob','reason':'new'")]
    [InlineData("do", "'conference':'c','act':'mute'")]
    [InlineData("do", "'conference':'c','act':'end','reason':'late'")]
    [InlineData("status", "'show':'donotdisturb'")]
    [InlineData("say", "'room':'r','text':'a','date':5,'time':5,'user':'ann','seq':9,'tags':[1]")]
    [InlineData("edit", "'room':'r','seq':3,'text':'a','kind':'message','user':'ann','at':5,'type':'t'")]
    [InlineData("react", "'room':'r','seq':3,'text':'x','off':0")]
    [InlineData("rooms", "'limit':20,'page':1")]
    [InlineData("search", "'text':'a','limit':5,'after':0,'behind':'','since':1,'until':9007199254740991")]
    [InlineData("ping", "'room':5,'private':true")]
    public void Fields_that_change_nothing_are_ignored(string command, string fields) =>
        Assert.Null(FaultOf(command, fields));

    [Fact]
    public void A_rejected_command_keeps_its_place_in_the_order() =>
        Assert.Equal(3, Assert.IsType<ClientFrame.BadCommand>(Parse("setData", "'room':'r','n':2,'prev':3")).Prev);

    [Fact]
    public void A_long_field_is_not_quoted_at_length() =>
        Assert.InRange(FaultOf("setData", $"'room':'r','{new string('x', 60_000)}':1")!.Length, 1, 300);

    private static ClientFrame Parse(string command, string fields) =>
        ClientFrame.Parse(
            Encoding.UTF8.GetBytes($"{{'op':'cmd','id':7,'cmd':'{command}',{fields}}}".Replace('\'', '"'))
        );

    private static string? FaultOf(string command, string fields) =>
        Parse(command, fields) switch
        {
            ClientFrame.Command read => CommandBindings.Find(command)!.Check(read)?.Message,
            var other => Assert.IsType<ClientFrame.BadCommand>(other).Reason,
        };
}
