using System.Reflection;

namespace ActorCluster.Entities;

/// <summary>
/// Finds out which default members of <see cref="IEntityRules{TState, TCommand, TEvent}"/> rules replace.
/// </summary>
internal sealed class OptionalRules(Type rules, Type contract)
{
    private const BindingFlags Any =
        BindingFlags.Instance
        | BindingFlags.Static
        | BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.FlattenHierarchy;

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
        var ignored = rules.GetMethods(Any).Where(method => _defaults.Contains(method.Name)).ToList();
        if (ignored.Find(UsesEffects) is { } meant)
            throw new InvalidOperationException(Describe(meant));
        var fields = rules
            .GetFields(Any)
            .Where(field => _defaults.Contains(field.Name) || _defaults.Contains($"get_{field.Name}"));
        return ignored.Concat<MemberInfo>(fields).Select(Describe).FirstOrDefault();
    }

    private static bool UsesEffects(MethodInfo method) =>
        method.ReturnType.IsAssignableTo(typeof(IEnumerable<Effect>))
        || method.ReturnType == typeof(Effect)
        || method.GetParameters().Any(parameter => parameter.ParameterType == typeof(EffectOutcome));

    private string Describe(MemberInfo member) =>
        $"{rules.Name}.{member.Name.Replace("get_", "", StringComparison.Ordinal)} is never used as a rule. "
        + "Make it a public method or property, not static, with exactly the types of IEntityRules, "
        + "in a class that lists that interface. If it is no rule, rename it.";
}
