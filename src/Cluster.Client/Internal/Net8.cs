// Polyfills for types that the .NET 8 base library lacks.
#if !NET9_0_OR_GREATER
global using Lock = object;

namespace System.Runtime.CompilerServices;

[AttributeUsage(AttributeTargets.Method, Inherited = false)]
internal sealed class OverloadResolutionPriorityAttribute(int priority) : Attribute
{
    public int Priority { get; } = priority;
}
#endif
