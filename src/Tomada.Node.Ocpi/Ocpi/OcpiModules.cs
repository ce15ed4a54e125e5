using System.Collections.Immutable;
using Tomada.Node.Ocpi.Bookings;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi;

/// <summary>Lists the modules of the bridge.</summary>
internal static class OcpiModules
{
    /// <summary>The modules' tables in <c>ocpi.db</c>.</summary>
    public static ImmutableArray<StoreExtension> Tables =>
    [
        // Locations, tariffs and statuses of a CPO backend.
        SiteRows.Tables,

        // Locations and tariffs for an eMSP backend.
        FeedModule.Tables,

        // Charging at a CPO backend.
        Cpo.ChargingTables.Extension,

        // Reservations at a CPO backend.
        Reservations.KeptLegRows.Tables,

        // Cards and commands of an eMSP backend.
        SessionTables.Tables,

        // Bookings of an eMSP backend.
        ReservationRows.Tables, BookingLocations.Tables,

        // The members as the parties of a hub.
        Hub.HubModule.Tables,
    ];

    /// <summary>Constructs the modules. A module may use those before it.</summary>
    public static List<OcpiModule> Create(OcpiContext context)
    {
        List<OcpiModule> modules = [];

        // Locations and tariffs for an eMSP backend.
        FeedModule feed = new(context);
        modules.Add(feed);

        // Locations, tariffs and statuses of a CPO backend.
        SitesModule sites = new(context);
        modules.Add(sites);
        feed.IsBackendTariff = sites.Evses.Owns;

        // Charging at a CPO backend.
        Cpo.ChargingModule charging = new(context, sites.Evses);
        modules.Add(charging);

        // Reservations at a CPO backend.
        modules.Add(new Reservations.ReservationsModule(context, sites.Evses, charging));

        // Cards and commands of an eMSP backend.
        EmspModule emsp = new(context, feed.Directory);
        modules.Add(emsp);

        // Bookings of an eMSP backend.
        modules.Add(BookingsModule.Create(context, emsp));

        // The members as the parties of a hub.
        modules.Add(new Hub.HubModule(context));

        return modules;
    }
}
