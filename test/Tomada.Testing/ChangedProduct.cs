using System.Reflection;
using System.Runtime.Loader;

namespace Tomada.Testing;

/// <summary>
/// Loads a changed assembly of the product beside the sound one, with all that depends on it.
/// </summary>
internal sealed class ChangedProduct : AssemblyLoadContext
{
    private const string OurNames = "Tomada.";

    private readonly string _project;
    private readonly Assembly _compiled;

    public ChangedProduct(string project, byte[] assembly)
    {
        _project = project;
        using MemoryStream stream = new(assembly);
        _compiled = LoadFromStream(stream);
    }

    /// <summary>The same static method, running over the defective product.</summary>
    public T Of<T>(T sound)
        where T : Delegate
    {
        MethodInfo method = sound.Method;
        Assembly assembly = LoadFromAssemblyName(method.Module.Assembly.GetName());
        return assembly
            .GetType(method.DeclaringType!.FullName!, throwOnError: true)!
            .GetMethod(
                method.Name,
                BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic,
                [.. method.GetParameters().Select(each => each.ParameterType)])!
            .CreateDelegate<T>();
    }

    protected override Assembly? Load(AssemblyName assemblyName)
    {
        if (assemblyName.Name == _project)
        {
            return _compiled;
        }

        return RestsOnIt(assemblyName)
            ? LoadFromAssemblyPath(Default.LoadFromAssemblyName(assemblyName).Location)
            : null;
    }

    private bool RestsOnIt(AssemblyName name) =>
        name.Name!.StartsWith(OurNames, StringComparison.Ordinal)
        && Default.LoadFromAssemblyName(name).GetReferencedAssemblies()
            .Any(each => each.Name == _project || RestsOnIt(each));
}
