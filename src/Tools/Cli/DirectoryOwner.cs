using System.CommandLine;
using System.CommandLine.Parsing;
using System.Runtime.InteropServices;
using System.Text;
using Tomada.Node.Configuration;

namespace Tomada.Cli;

/// <summary>
/// Makes a command that root has started continue as the owner of its data directory. The node
/// could not read the files that root creates there.
/// </summary>
internal static class DirectoryOwner
{
    private const int WorkingDirectory = -100;
    private const uint UserAndGroup = 0x18;
    private const int NoFollow = 0x100;
    private const int SetSecureBits = 28;
    private const int KeepsCapabilities = 4;

    // The layout of struct statx, in 32-bit words, is the same on every architecture.
    private const int StatusWords = 64;
    private const int UserWord = 5;
    private const int GroupWord = 6;

    /// <summary>Returns why the command must not run, or null.</summary>
    public static string? Become(ParseResult parsed)
    {
        if (!OperatingSystem.IsLinux() || !Environment.IsPrivilegedProcess)
        {
            return null;
        }

        // A backup often needs root for its other paths, so it uses OwnNewFiles.
        if (parsed.Errors.Count > 0 || parsed.CommandResult.Command.Name == "backup")
        {
            return null;
        }

        string? directory = parsed.CommandResult.Children.OfType<OptionResult>()
            .Where(each => each.Option.Name == "--data")
            .SelectMany(each => each.Tokens).FirstOrDefault()?.Value;
        if (directory is null || FindOwner(directory) is not (not 0 and var user, var group))
        {
            return null;
        }

        // struct passwd begins with the name, the password, the user and the group.
        nint account = FindAccount(user);
        nint name = account == 0 ? 0 : Marshal.ReadIntPtr(account);
        group = name == 0 ? group : (uint)Marshal.ReadInt32(account, (2 * nint.Size) + sizeof(int));
        string shown = Marshal.PtrToStringUTF8(name) ?? $"'#{user}'";
        int result = name == 0 ? SetGroups(0, 0) : InitGroups(name, group);
        if (result != 0 || SetGroup(group) != 0 || SetUser(user) != 0)
        {
            return $"tomada: {directory} belongs to the user {shown}, so nothing was changed. Run "
                + $"the command as that user: sudo -u {shown} tomada ...";
        }

        Console.Error.WriteLine($"tomada: Running as {shown}, the owner of {directory}.");
        return null;
    }

    /// <summary>
    /// Gives the files that this thread creates to a directory's owner, until the result is
    /// disposed. The thread keeps root's rights.
    /// </summary>
    public static IDisposable? OwnNewFiles(DirectoryInfo directory)
    {
        if (!OperatingSystem.IsLinux() || !Environment.IsPrivilegedProcess)
        {
            return null;
        }

        return FindOwner(directory.FullName) is (not 0 and var user, _)
            && ControlProcess(SetSecureBits, KeepsCapabilities, 0, 0, 0) == 0
                ? new FileUser(SetFileUser(user))
                : null;
    }

    /// <summary>Only on Linux do users share the temporary folder.</summary>
    public static bool IsThisUser(string path) =>
        !OperatingSystem.IsLinux() || FindOwnerOfFirst(path)?.User == GetUser();

    /// <summary>A mounted directory can have another owner than the node's files.</summary>
    private static (uint User, uint Group)? FindOwner(string directory) => FindOwnerOfFirst(
        $"{directory}/node.db", $"{directory}/{NodeConfig.FileName}", $"{directory}/.");

    private static (uint User, uint Group)? FindOwnerOfFirst(params string[] paths)
    {
        uint[] status = new uint[StatusWords];
        try
        {
            return paths.Any(Read) ? (status[UserWord], status[GroupWord]) : null;
        }
        catch (EntryPointNotFoundException)
        {
            // musl has the function only since version 1.2.5.
            return null;
        }

        bool Read(string path) => ReadStatus(
            WorkingDirectory, Encoding.UTF8.GetBytes($"{path}\0"), NoFollow, UserAndGroup,
            status) == 0;
    }

    [DllImport("libc", EntryPoint = "geteuid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern uint GetUser();

    [DllImport("libc", EntryPoint = "statx")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ReadStatus(
        int folder, byte[] path, int flags, uint mask, [Out] uint[] status);

    [DllImport("libc", EntryPoint = "getpwuid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern nint FindAccount(uint user);

    [DllImport("libc", EntryPoint = "initgroups")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int InitGroups(nint name, uint group);

    [DllImport("libc", EntryPoint = "setgroups")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetGroups(nuint count, nint groups);

    [DllImport("libc", EntryPoint = "setgid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetGroup(uint group);

    [DllImport("libc", EntryPoint = "setuid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetUser(uint user);

    [DllImport("libc", EntryPoint = "setfsuid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern uint SetFileUser(uint user);

    [DllImport("libc", EntryPoint = "prctl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ControlProcess(int option, nuint a, nuint b, nuint c, nuint d);

    private sealed class FileUser(uint earlier) : IDisposable
    {
        public void Dispose() => _ = SetFileUser(earlier);
    }
}
