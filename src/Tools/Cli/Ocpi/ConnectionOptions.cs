using System.CommandLine;
using System.Text;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Ocpi.Connections;

namespace Tomada.Cli.Ocpi;

/// <summary>The options that the commands about one OCPI connection share.</summary>
internal sealed class ConnectionOptions
{
    private const int TokenFileBytesMax = 4_096;

    private readonly Option<DirectoryInfo> _data = Options.Data();
    private readonly Argument<string> _name =
        new("name") { Description = "The connection's name." };
    private readonly List<(OcpiSetting Setting, Option Option)> _settings = [];
    private readonly Command _command;

    public ConnectionOptions(Command command)
    {
        _command = command;
        command.Add(_name);
        command.Add(_data);
    }

    /// <summary>Reads a token file, so that the token stays out of the shell's history.</summary>
    public static string? ReadToken(FileInfo? file) => file is null
        ? null
        : Encoding.UTF8.GetString(Files.ReadAll(file, TokenFileBytesMax)).Trim('\uFEFF').Trim();

    public Option<T> Add<T>(string name, string description)
    {
        Option<T> option = new(name)
        {
            Description = description,
            HelpName = name == "--ocpi" ? "version" : null,
        };
        _command.Add(option);
        return option;
    }

    /// <summary>Adds an option for each setting of a connection.</summary>
    public void AddSettings(bool showsDefaults)
    {
        foreach (OcpiSetting setting in OcpiSettings.All)
        {
            string name = $"--{setting.Name}";
            string help = setting.Description + (showsDefaults, setting.IsFlag) switch
            {
                (true, true) => "",
                (true, false) => $" Default: {setting.Default}.",
                (false, true) => $" '{name} false' turns it off.",
                _ => " Default: unchanged.",
            };
            Option option = setting.IsFlag ? Add<bool>(name, help) : Add<string>(name, help);
            option.HelpName = setting.IsFlag ? null : "value";
            _settings.Add((setting, option));
        }
    }

    public OcpiSettingValue[] ReadSettings(ParseResult parsed) =>
    [
        .. _settings.Where(each => parsed.GetResult(each.Option) is { Implicit: false })
            .Select(each => new OcpiSettingValue(
                each.Setting.Name,
                each.Option is Option<bool> flag
                    ? parsed.GetValue(flag) ? "true" : "false"
                    : parsed.GetRequiredValue((Option<string>)each.Option))),
    ];

    /// <summary>Sets the command's action, which gets the node and the connection's name.</summary>
    public Command Run(Func<ParseResult, ControlClient, string, CancellationToken, Task> action)
    {
        _command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(_data);
            await action(parsed, control, parsed.GetRequiredValue(_name), stop);
            return ExitCodes.Passed;
        });
        return _command;
    }
}
