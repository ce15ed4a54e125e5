using Tomada.Api;
using Tomada.Testing.Nodes.Outside;

namespace Tomada.Testing.Nodes;

/// <summary>A node in its own process, for tests of kills, signals and other releases.</summary>
internal class ProcessNode(string data) : TestNode(data)
{
    private OutsideProcess? _node;

    /// <summary>The process of the latest start.</summary>
    public OutsideProcess Node => _node!;

    /// <summary>The executable or assembly to start.</summary>
    public string Program { get; set; } = OutsideProcess.Today;

    /// <summary>A command that runs the program in its own process, such as prlimit.</summary>
    public string[] Launcher { get; set; } = [];

    /// <summary>The environment variables that the node starts with.</summary>
    public (string Name, string Value)[] Variables { get; set; } = [];

    /// <summary>Everything that the latest process has printed.</summary>
    public string Log => $"{_node?.Output}\n{_node?.Errors}";

    public override bool HasExited => _node?.HasExited ?? true;

    public override void Launch() => LaunchWith();

    /// <summary>Starts <c>tomada node</c> with further options, without waiting.</summary>
    public void LaunchWith(params string[] options)
    {
        ForgetAddresses();
        string[] command =
            [.. Launcher, .. TestedProgram.CommandOf(Program), "node", "--data", Data, .. options];
        _node = OutsideProcess.Start(command[0], command[1..], Variables);
    }

    /// <summary>Sends SIGKILL. The node keeps its ports for the next start.</summary>
    public async Task KillAsync()
    {
        await Node.KillAsync();
        SaveLog();
        ForgetAddresses();
    }

    public override async Task StopAsync()
    {
        Node.PressControlC();
        await Node.EndAsync(TestContext.Current.CancellationToken);
        SaveLog();
    }

    public override async ValueTask DisposeAsync()
    {
        if (_node is not null)
        {
            await _node.DisposeAsync();
            SaveLog();
        }
    }

    protected override async Task<string> DescribeExitAsync() => _node is null
        ? "It was never started."
        : $"Exit code {(await _node.EndAsync(CancellationToken.None)).ExitCode}\n{Log}";

    /// <summary>A killed or copied node leaves addresses behind, and would seem to run.</summary>
    private void ForgetAddresses()
    {
        if (HasExited && Directory.Exists(Data))
        {
            NodeEndpoints.Remove(Data);
        }
    }

    /// <summary>Writes the log beside the data directory. TOMADA_KEEP keeps both.</summary>
    private void SaveLog() => File.AppendAllText($"{Data}.log", $"{Log}\n---\n");
}
