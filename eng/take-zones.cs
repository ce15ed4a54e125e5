#:package NodaTime

// Takes the time zones out of the NodaTime package that Directory.Packages.props names, into a file
// named by their version (src/Core/Ledger/Tariffs/Zones/README.md):
//
//     dotnet run eng/take-zones.cs
using NodaTime.TimeZones;

const string Folder = "src/Core/Ledger/Tariffs/Zones";
if (!Directory.Exists(Folder))
{
    Console.Error.WriteLine($"take-zones: run it from the folder that holds {Folder}");
    return 2;
}

string version = TzdbDateTimeZoneSource.Default.TzdbVersion;
string file = Path.Combine(Folder, $"{version}.nzd");
if (File.Exists(file))
{
    // Stored chains were priced by it, to the byte.
    Console.WriteLine($"{file} is there already and stays as it is");
    return 0;
}

using Stream zones = typeof(TzdbDateTimeZoneSource).Assembly
    .GetManifestResourceStream("NodaTime.TimeZones.Tzdb.nzd")!;
using FileStream target = File.Create(file);
zones.CopyTo(target);
Console.WriteLine($"{file}: add {version} to ZoneData.Versions, and its hash to ZoneDataTests");
return 0;
