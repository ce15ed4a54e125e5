using System.Reflection;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Tomada.Cli;

/// <summary>
/// Loads SQLite and libsodium from the native executable's resources (eng/NativeAot.props).
/// </summary>
/// <remarks>
/// Their packages have no static libraries for Linux, and a system's own libsodium may accept other
/// signatures than the other members do. So the executable carries the packages' shared libraries
/// and loads them from memory, which needs no writable folder.
/// </remarks>
internal static class EmbeddedLibraries
{
    private const uint CloseOnExec = 1;

    private static readonly Dictionary<string, string?> s_paths = [];

    private static Assembly Program => typeof(EmbeddedLibraries).Assembly;

    /// <summary>Whether this form of the program carries its libraries.</summary>
    public static bool Exist => Program.GetManifestResourceInfo("libsodium.so") is not null;

    /// <summary>Resolves the imports of these types' assemblies, each on its first use.</summary>
    public static void Serve(params ReadOnlySpan<Type> importers)
    {
        foreach (Type importer in importers)
        {
            NativeLibrary.SetDllImportResolver(importer.Assembly, (name, _, _) => Resolve(name));
        }
    }

    /// <summary>Returns 0 for a library of the system, which the runtime then loads.</summary>
    private static nint Resolve(string name)
    {
        string file = name.StartsWith("lib", StringComparison.Ordinal)
            ? $"{name}.so"
            : $"lib{name}.so";
        lock (s_paths)
        {
            if (!s_paths.TryGetValue(file, out string? path))
            {
                using Stream? content = Program.GetManifestResourceStream(file);
                s_paths[file] = path = content is null ? null : CopyToMemory(file, content);
            }

            // Every call gets its own reference. If two threads resolve an import at once, the
            // runtime frees one of the results, which would unload a shared reference.
            return path is null ? 0 : NativeLibrary.Load(path);
        }
    }

    private static string CopyToMemory(string file, Stream content)
    {
        // It stays open. The loader knows a library by its path, which contains this number.
        int descriptor = CreateMemoryFile(file, CloseOnExec);
        if (descriptor < 0)
        {
            throw new DllNotFoundException(
                $"Cannot load {file} from memory: {Marshal.GetLastPInvokeErrorMessage()}. Allow "
                + "the system call memfd_create for this process.");
        }

        using (FileStream memory = new(new SafeFileHandle(descriptor, false), FileAccess.Write))
        {
            content.CopyTo(memory);
        }

        return $"/proc/self/fd/{descriptor}";
    }

    [DllImport("libc", EntryPoint = "memfd_create", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int CreateMemoryFile(
        [MarshalAs(UnmanagedType.LPUTF8Str)] string name, uint flags);
}
