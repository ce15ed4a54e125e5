using System.Net.Sockets;
using System.Runtime.ExceptionServices;

namespace Tomada.Faults.Lan;

/// <summary>A named network namespace. It ends with the <see cref="Sandbox"/>.</summary>
public sealed class NetworkNamespace
{
    private NetworkNamespace(string name) => Name = name;

    public string Name { get; }

    public static NetworkNamespace Create(string name)
    {
        Sandbox.RequireInside();
        Tool.Run("ip", "netns", "add", name);
        Tool.Run("ip", "-n", name, "link", "set", "lo", "up");
        return new NetworkNamespace(name);
    }

    /// <summary>
    /// Runs code inside the namespace. Sockets and devices that it opens stay there.
    /// </summary>
    public T Run<T>(Func<T> work)
    {
        T result = default!;
        ExceptionDispatchInfo? failed = null;
        // A thread of its own: it never leaves the namespace again.
        Thread thread = new(() =>
        {
            try
            {
                Native.Enter(Name);
                result = work();
            }
            catch (Exception problem)
            {
                failed = ExceptionDispatchInfo.Capture(problem);
            }
        });
        thread.Start();
        thread.Join();
        failed?.Throw();
        return result;
    }

    /// <summary>A socket that sees this network only.</summary>
    public Socket Socket(SocketType type, ProtocolType protocol) =>
        Run(() => new Socket(AddressFamily.InterNetwork, type, protocol));
}
