using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.OcpiSimulator;

namespace Tomada.Cli.Ocpi;

/// <summary>Defines <c>tomada ocpi simulate</c>.</summary>
internal sealed class SimulateBackend
{
    private const string Help =
        """
        Simulate a company's OCPI backend to test a node.

        The backend listens on loopback, and reads commands such as 'tap 1' from standard input.
        Type 'help' to list them. It runs until you type 'quit' or press Ctrl-C.

        With --url, the backend begins the handshake. Otherwise it waits for 'tomada ocpi add'.

        Example: tomada ocpi simulate --party BR-SIM --role cpo --locations 10
        """;

    private readonly Option<string> _party = new("--party")
    {
        Description = "The backend's country code and party ID.",
        DefaultValueFactory = _ => "BR-SIM",
    };

    private readonly Option<string> _role = new Option<string>("--role")
    {
        Description = "The backend's role. OCPI 2.1.1 needs cpo or emsp.",
        DefaultValueFactory = _ => "both",
    }.AcceptOnlyFromAmong("cpo", "emsp", "both");

    private readonly Option<string> _version = new Option<string>("--ocpi")
    {
        Description = "The OCPI version.",
        DefaultValueFactory = _ => "2.2.1",
    }.AcceptOnlyFromAmong("2.1.1", "2.2.1", "2.3.0");

    private readonly Option<Uri?> _url = new("--url")
    {
        Description = "The node's versions URL. Default: the node begins the handshake.",
        CustomParser = result => OptionValue.Parse(result, SimulatorShell.ParseUrl),
    };

    private readonly Option<FileInfo?> _tokenFile = new("--token-file")
    {
        Description = "With --url, the file with the node's token A. Without --url, the "
            + "file to write the backend's token A to. Default: print the token.",
    };

    private readonly Option<FileInfo> _state = new("--state")
    {
        Description = "The file that keeps the registration and the port.",
        DefaultValueFactory = _ => new FileInfo("ocpi-simulator.json"),
    };

    private readonly Option<int> _port = Ranges.Between(0, 65_535, new Option<int>("--port")
    {
        Description = "The TCP port. Default: the one in --state, or else a free one.",
    });

    private readonly Option<int> _locations = CreateCount(
        "--locations", "The number of generated locations.", 2, 0, SimulatorLimits.LocationsMax);

    private readonly Option<int> _evses = CreateCount(
        "--evses", "The EVSEs at each location.", 2, 1, SimulatorLimits.EvsesPerLocationMax);

    private readonly Option<int> _cards = CreateCount(
        "--cards", "The number of generated cards.", 3, 0, SimulatorLimits.CardsMax);

    private readonly Option<FileInfo?> _locationsFile = new("--locations-file")
    {
        Description = "A JSON list of OCPI 2.2.1 locations. Default: generate them.",
    };

    private readonly Option<FileInfo?> _tariffsFile = new("--tariffs-file")
    {
        Description = "A JSON list of more OCPI 2.2.1 tariffs. Default: only STANDARD.",
    };

    private readonly Option<string> _currency = new("--currency")
    {
        Description = "The currency of the tariff STANDARD.",
        DefaultValueFactory = _ => "BRL",
    };

    private readonly Option<bool> _bookings = new("--bookings")
    {
        Description = "Offer the Bookings module. Default: off.",
    };

    private readonly Option<string[]> _quirks = new("--quirk")
    {
        Description = "Imitate a quirk of real backends. You can repeat it. Default: none.",
        HelpName = "NAME",
    };

    private readonly Option<bool> _listQuirks = new("--list-quirks")
    {
        Description = "Print the names of the quirks, and exit.",
    };

    private readonly Option<bool> _verbose = new("--requests")
    {
        Description = "Print every request from the node. Default: violations and handshakes.",
    };

    public static Command Create()
    {
        SimulateBackend own = new();
        Command command = new("simulate", Help)
        {
            own._party, own._role, own._version, own._url, own._tokenFile, own._state, own._port,
            own._locations, own._evses, own._cards, own._locationsFile, own._tariffsFile,
            own._currency, own._bookings, own._quirks, own._listQuirks, own._verbose,
        };
        command.SetAction(own.RunAsync);
        return command;
    }

    private static Option<int> CreateCount(
        string name, string description, int usual, int min, int max) =>
        Ranges.Between(min, max, new Option<int>(name)
        {
            Description = description,
            DefaultValueFactory = _ => usual,
        });

    private static async Task<int> RunShellAsync(SimulatorShell shell, CancellationToken stop)
    {
        bool hasFailed = false;
        try
        {
            // Console.ReadLine cannot be canceled, so it runs on another thread.
            while (await Task.Run(Console.ReadLine, stop).WaitAsync(stop) is { } line)
            {
                if (line.Trim() is "quit" or "exit")
                {
                    return hasFailed ? ExitCodes.Failed : ExitCodes.Passed;
                }

                bool hasWorked = await shell.ExecuteAsync(line).WaitAsync(stop);
                hasFailed |= !hasWorked && Console.IsInputRedirected;
            }

            await Task.Delay(Timeout.Infinite, stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Cancellation is a normal way to stop.
        }

        return hasFailed ? ExitCodes.Failed : ExitCodes.Passed;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        if (parsed.GetValue(_listQuirks))
        {
            Console.WriteLine(string.Join('\n', QuirkNames.All.Keys));
            return ExitCodes.Passed;
        }

        await using SimulatedBackend backend = await StartAsync(parsed);
        await ConnectAsync(backend, parsed.GetValue(_url), parsed.GetValue(_tokenFile), stop);
        SimulatorShell shell = new(backend, Console.Out);
        if (backend.IsRegistered)
        {
            Console.WriteLine($"Registered with {string.Join(", ", backend.PartnerParties)}.");
            await shell.PullAllAsync();
        }

        Console.WriteLine("Type 'help' for the commands, or 'quit' to stop.");
        await using Timer expiry = new(
            state => _ = backend.Cpo.ExpireReservationsAsync(), null, TimeSpan.Zero,
            TimeSpan.FromSeconds(1));
        return await RunShellAsync(shell, stop);
    }

    private static async Task ConnectAsync(
        SimulatedBackend backend, Uri? url, FileInfo? tokenFile, CancellationToken stop)
    {
        BackendOptions options = backend.Options;
        Console.WriteLine($"Simulating {options.Party} with OCPI {options.Version}.");
        Console.WriteLine($"Versions URL: {backend.VersionsUrl}");
        if (url is null)
        {
            PublishToken(backend, tokenFile);
            return;
        }

        string token = ConnectionOptions.ReadToken(tokenFile) ?? throw UserException.Configuration(
            "--url needs --token-file, with the token A that 'tomada ocpi add' printed.");
        try
        {
            if (!backend.IsRegistered)
            {
                await backend.RegisterAsync(url, token).WaitAsync(stop);
            }
        }
        catch (HttpRequestException failure)
        {
            throw UserException.Unreachable(
                $"Cannot register at {url}. {failure.Message}\nCheck the URL, token and --party.");
        }
    }

    private static void PublishToken(SimulatedBackend backend, FileInfo? file)
    {
        if (backend.IsRegistered)
        {
            return;
        }

        try
        {
            if (file is not null)
            {
                AtomicFile.Replace(file.FullName, Encoding.UTF8.GetBytes(backend.TokenA + "\n"));
            }

            Console.WriteLine(file is null ? $"Token A: {backend.TokenA}" : $"Token A: in {file}");
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw Files.CannotWrite(file!, failure);
        }
    }

    private async Task<SimulatedBackend> StartAsync(ParseResult parsed)
    {
        bool isVerbose = parsed.GetValue(_verbose);
        try
        {
            return await SimulatedBackend.StartAsync(new BackendOptions
            {
                Party = parsed.GetRequiredValue(_party).ToUpperInvariant(),
                Roles = Enum.Parse<BackendRoles>(parsed.GetRequiredValue(_role), ignoreCase: true),
                Version = parsed.GetRequiredValue(_version),
                Listen = new IPEndPoint(IPAddress.Loopback, parsed.GetValue(_port)),
                Locations = parsed.GetValue(_locations),
                LocationsFile = parsed.GetValue(_locationsFile),
                TariffsFile = parsed.GetValue(_tariffsFile),
                EvsesPerLocation = parsed.GetValue(_evses),
                Cards = parsed.GetValue(_cards),
                Currency = parsed.GetRequiredValue(_currency).ToUpperInvariant(),
                OffersBookings = parsed.GetValue(_bookings),
                Quirks = (parsed.GetValue(_quirks) ?? [])
                    .Aggregate(Quirks.None, (all, name) => all | QuirkNames.Parse(name)),
                StateFile = $"{parsed.GetRequiredValue(_state)}",
                Log = line =>
                {
                    if (isVerbose
                        || line.Split(' ') is ["Violation:", ..] or [_, "credentials:", ..])
                    {
                        Console.WriteLine($"< {line}");
                    }
                },
            });
        }
        catch (FormatException failure)
        {
            throw UserException.Configuration(failure.Message);
        }
        catch (Exception failure)
            when (Files.IsFailure(failure) || failure is SocketException)
        {
            throw UserException.Configuration(
                $"Cannot start the backend: {failure.Message}\nCheck --port and --state.");
        }
    }
}
