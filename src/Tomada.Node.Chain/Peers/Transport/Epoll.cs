using System.ComponentModel;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Tomada.Node.Peers.Transport;

/// <summary>
/// A Linux epoll(7) set. Each event wakes one of the waiting threads, and the kernel prefers the
/// one that ran last.
/// </summary>
internal sealed class Epoll : IDisposable
{
    private const int CloseOnExec = 0x80000;
    private const int AddOperation = 1;
    private const int Interrupted = 4;
    private const uint Readable = 0x1;
    private const uint Writable = 0x4;
    private const uint EdgeTriggered = 0x8000_0000;

    private readonly SafeFileHandle _set = new(Check(Create(CloseOnExec)), ownsHandle: true);

    private readonly SafeFileHandle _stop =
        new(Check(CreateEvent(1, CloseOnExec)), ownsHandle: true);

    public static bool IsSupported => OperatingSystem.IsLinux();

    /// <summary>Reports each time that a socket becomes ready, until it is closed.</summary>
    /// <param name="socket">The socket.</param>
    /// <param name="id">What <see cref="Wait()"/> returns for it; not 0.</param>
    public void Add(Socket socket, uint id) =>
        Add(socket.SafeHandle, Readable | Writable | EdgeTriggered, id);

    /// <summary>Makes all present and future waits return 0.</summary>
    public void Stop() => Add(_stop, Readable, 0);

    /// <summary>Blocks until a socket may be ready, and returns its ID.</summary>
    public uint Wait()
    {
        Event ready = default;
        int count;
        do
        {
            count = Wait(_set, ref ready, 1, Timeout.Infinite);
        }
        while (count < 0 && Marshal.GetLastPInvokeError() == Interrupted);

        Check(count);
        return ready.Third;
    }

    public void Dispose()
    {
        _set.Dispose();
        _stop.Dispose();
    }

    private void Add(SafeHandle file, uint events, uint id)
    {
        Event wanted = new() { Events = events, Third = id };
        Check(Control(_set, AddOperation, file, ref wanted));
    }

    private static int Check(int result) => result >= 0
        ? result
        : throw new IOException(
            "Cannot watch the peer connections. Check the limit on open files.",
            new Win32Exception(Marshal.GetLastPInvokeError()));

    [DllImport("libc", EntryPoint = "epoll_create1", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Create(int flags);

    [DllImport("libc", EntryPoint = "eventfd", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int CreateEvent(uint count, int flags);

    [DllImport("libc", EntryPoint = "epoll_ctl", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Control(SafeHandle set, int operation, SafeHandle file, ref Event e);

    [DllImport("libc", EntryPoint = "epoll_wait", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Wait(SafeHandle set, ref Event ready, int countMax, int timeoutMs);

    /// <summary>
    /// An epoll_event. Its eight bytes of user data start at byte 4 on x64 and at byte 8 on arm64,
    /// so the third word is user data on both.
    /// </summary>
    [StructLayout(LayoutKind.Explicit, Size = 16)]
    private struct Event
    {
        [FieldOffset(0)]
        public uint Events;

        [FieldOffset(8)]
        public uint Third;
    }
}
