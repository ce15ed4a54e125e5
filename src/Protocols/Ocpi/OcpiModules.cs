using System.Collections.Immutable;
using Tomada.Node.Ocpi.Bookings;
using Tomada.Node.Ocpi.Emsp;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi;

/// <summary>Lists the tables of the bridge's modules.</summary>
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
}
