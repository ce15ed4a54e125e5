using System.Net;

namespace Tomada.OcpiSimulator;

[Flags]
public enum BackendRoles
{
    Cpo = 1,
    Emsp = 2,
    Both = Cpo | Emsp,
}

/// <summary>The settings of a <see cref="SimulatedBackend"/>.</summary>
public sealed record BackendOptions
{
    /// <summary>The country code and party ID.</summary>
    public string Party { get; init; } = "BR-SIM";

    public string Name { get; init; } = "Simulated backend";

    /// <summary>The roles. OCPI 2.1.1 allows only one for each connection.</summary>
    public BackendRoles Roles { get; init; } = BackendRoles.Both;

    /// <summary>The only version that the backend offers: 2.1.1, 2.2.1 or 2.3.0.</summary>
    public string Version { get; init; } = Wire.V221;

    /// <summary>The address for plain HTTP. By default, a free port on loopback.</summary>
    public IPEndPoint Listen { get; init; } = new(IPAddress.Loopback, 0);

    /// <summary>The number of generated locations: LOC1, LOC2 and so on.</summary>
    public int Locations { get; init; } = 2;

    /// <summary>The EVSEs of each generated location: LOC1-1, LOC1-2 and so on.</summary>
    public int EvsesPerLocation { get; init; } = 2;

    /// <summary>The position of LOC1. The others form a grid to its north and east.</summary>
    public (decimal Latitude, decimal Longitude) Position { get; init; } = (-22.9056m, -47.0608m);

    /// <summary>A list of OCPI 2.2.1 locations that replaces the generated ones.</summary>
    public FileInfo? LocationsFile { get; init; }

    /// <summary>A list of OCPI 2.2.1 tariffs, in addition to STANDARD.</summary>
    public FileInfo? TariffsFile { get; init; }

    /// <summary>The number of generated cards.</summary>
    public int Cards { get; init; } = 3;

    public string Currency { get; init; } = "BRL";

    /// <summary>Whether the backend lists the Bookings module, in any version.</summary>
    public bool OffersBookings { get; init; }

    /// <summary>The most objects on one page of a list.</summary>
    public int PageSize { get; init; } = 1_000;

    public Quirks Quirks { get; init; }

    /// <summary>The source of the times in OCPI objects. Timeouts use the system clock.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>How long a wait lasts before it throws <see cref="TimeoutException"/>.</summary>
    public TimeSpan WaitTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>A private file that keeps the registration across restarts.</summary>
    public string? StateFile { get; init; }

    /// <summary>Receives one line for each request and violation, without card IDs.</summary>
    public Action<string>? Log { get; init; }
}
