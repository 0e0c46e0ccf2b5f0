using System.Reflection;

namespace ActorCluster.Entities;

/// <summary>
/// Finds out which default members of <see cref="IEntityRules{TState, TCommand, TEvent}"/> rules replace.
/// </summary>
internal sealed class OptionalRules(Type rules, Type contract)
{
    private readonly HashSet<string> _defaults =
    [
        .. rules
            .GetInterfaceMap(contract)
            .TargetMethods.Where(method => method.DeclaringType == contract)
            .Select(method => method.Name),
    ];

    public bool Has(string method) => !_defaults.Contains(method);

    /// <summary>
    /// Describes a member that has a rule's name but does not implement it, of which the compiler does not warn; null
    /// for none. It is no error, because an application may have had such a helper before the rule existed.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// The member uses effects, so it is surely meant as a rule.
    /// </exception>
    public string? FindIgnored()
    {
        var ignored = MembersOf(rules)
            .Where(member => _defaults.Contains(member.Name) || _defaults.Contains($"get_{member.Name}"))
            .ToList();
        if (ignored.OfType<MethodInfo>().FirstOrDefault(UsesEffects) is { } meant)
            throw new InvalidOperationException(Describe(meant));
        return ignored.Select(Describe).FirstOrDefault();
    }

    private static IEnumerable<MemberInfo> MembersOf(Type? type) =>
        type is null
            ? []
            : type.GetMembers(TypeFacts.Declared | BindingFlags.Static)
                .Where(member => member is not Type)
                .Concat(MembersOf(type.BaseType));

    private static bool UsesEffects(MethodInfo method) =>
        method.ReturnType.IsAssignableTo(typeof(IEnumerable<Effect>))
        || method.ReturnType == typeof(Effect)
        || method.GetParameters().Any(parameter => parameter.ParameterType == typeof(EffectOutcome));

    private string Describe(MemberInfo member) =>
        $"{rules.Name}.{member.Name.Replace("get_", "", StringComparison.Ordinal)} is never used as a rule. "
        + "Make it a public method or property, not static, with exactly the types of IEntityRules, "
        + "in a class that lists that interface. If it is no rule, rename it.";
}
