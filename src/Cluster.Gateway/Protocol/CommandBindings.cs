using System.Reflection;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

/// <summary>Finds the descriptors of all commands and routes, which the folder <c>Commands</c> declares.</summary>
internal static class CommandBindings
{
    /// <summary>The public static fields of each <see cref="CommandSetAttribute"/>, in the order of the reference.</summary>
    public static IReadOnlyList<FieldInfo> Declarations { get; } =
    [
        .. typeof(CommandBindings)
            .Assembly.GetCustomAttributes<CommandSetAttribute>()
            .OrderBy(set => set.Type.Name, StringComparer.Ordinal)
            .SelectMany(set => set.Type.GetFields().OrderBy(member => member.MetadataToken)),
    ];

    public static IEnumerable<CommandBinding> All =>
        Declarations.Select(member => member.GetValue(null)).OfType<CommandBinding>();

    /// <summary>The routes of the HTTP API, each with its command if it has one.</summary>
    public static IEnumerable<(Route Route, CommandBinding? Command)> Routes =>
        Declarations
            .Select(member => member.GetValue(null))
            .OfType<Route>()
            .Select(route => (route, (CommandBinding?)null))
            .Concat(All.SelectMany(command => command.Routes, (command, route) => (route, (CommandBinding?)command)));

    public static Rejection UnknownCommand { get; } =
        new(
            Rejection.BadCommand,
            "Unknown cmd. The client protocol lists all commands, such as join, say and history."
        );

    public static Rejection BadRoomName { get; } =
        new(
            "BadRoomName",
            $"A room name must have 1 to {ChatNames.CharactersMax} characters, "
                + "at least one of them visible, and no control characters."
        );

    private static Dictionary<string, CommandBinding> ByName => field ??= All.ToDictionary(binding => binding.Name);

    public static CommandBinding? Find(string name) => ByName.GetValueOrDefault(name);

    public static string? RequireSeq(ClientFrame.Command frame) =>
        frame.Fields.Seq == 0 ? "the seq of a message" : null;
}

/// <summary>Registers a static class whose public fields are descriptors of commands, or routes without one.</summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal sealed class CommandSetAttribute(Type type) : Attribute
{
    public Type Type => type;
}
