using System.Collections.Immutable;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>The SQLite file of the OCPI bridge.</summary>
internal static class OcpiDatabase
{
    public static string FileName => Databases.Ocpi.FileName;

    /// <summary>Returns the file's spec, with the bridge's tables and the modules'.</summary>
    public static DatabaseSpec With(ImmutableArray<StoreExtension> tables) => Databases.Ocpi with
    {
        Parts =
        [
            OcpiPartners.Tables, OcpiOutbox.Tables, OcpiProblems.Tables, OcpiPulls.Tables,
            .. tables,
        ],
    };

    /// <inheritdoc cref="Database.Open"/>
    public static Database Open(
        string dataDirectory, params ImmutableArray<StoreExtension> tables) =>
        Database.Open(dataDirectory, With(tables));
}
