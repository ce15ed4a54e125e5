using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace Tomada.Testing;

/// <summary>
/// Plants bugs in a copy of Tomada.Ledger.dll by overwriting method bodies. That takes no compiler,
/// and the product needs no switch for it.
/// </summary>
internal static class FaultyLedger
{
    public const string Project = "Tomada.Ledger";

    // Each begins with a tiny header: the length of the code times four, plus two.
    private static readonly byte[] s_throwNull = [0x0A, 0x14, 0x7A];
    private static readonly byte[] s_return = [0x06, 0x2A];

    /// <summary>Returns the assembly in which these methods throw.</summary>
    /// <param name="methods">Each as "Type.Method"; it must have no overloads.</param>
    public static byte[] Throwing(params string[] methods) => Overwrite(methods, s_throwNull);

    /// <summary>Returns the assembly in which these void methods do nothing.</summary>
    public static byte[] Skipping(params string[] methods) => Overwrite(methods, s_return);

    /// <summary>Loads such an assembly, with everything that depends on it.</summary>
    public static ChangedProduct Load(byte[] assembly) => new(Project, assembly);

    private static byte[] Overwrite(string[] methods, byte[] body)
    {
        // From its own output folder: the copy beside a test may have native code, which would run
        // instead of the changed body.
        DirectoryInfo tests = new(AppContext.BaseDirectory);
        byte[] assembly = File.ReadAllBytes(
            Path.Combine(tests.Parent!.Parent!.FullName, Project, tests.Name, $"{Project}.dll"));
        using PEReader file = new([.. assembly]);
        MetadataReader names = file.GetMetadataReader();
        ILookup<string, int> addresses = names.MethodDefinitions.Select(names.GetMethodDefinition)
            .ToLookup(
                each => $"{names.GetString(names.GetTypeDefinition(each.GetDeclaringType()).Name)}"
                    + $".{names.GetString(each.Name)}",
                each => each.RelativeVirtualAddress);
        foreach (string method in methods)
        {
            if (addresses[method].ToArray() is not [int address])
            {
                throw new InvalidOperationException($"{Project} has no single method {method}.");
            }

            SectionHeader section =
                file.PEHeaders.SectionHeaders[file.PEHeaders.GetContainingSectionIndex(address)];
            body.CopyTo(assembly, address - section.VirtualAddress + section.PointerToRawData);
        }

        return assembly;
    }
}
