using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>A company on one day of the ledger's time.</summary>
/// <param name="Company">Any that asked for trips or was asked.</param>
/// <param name="Day">Since 1970-01-01, UTC.</param>
public readonly record struct ConductId(CompanyId Company, int Day) : IComparable<ConductId>
{
    private const long DayMs = 24L * 60 * 60 * 1_000;

    public static Codec<ConductId> Codec { get; } = RecordCodec<ConductId>.Part()
        .Field(1, "company", x => x.Company, CompanyId.Codec)
        .Field(2, "day", x => x.Day, Codecs.Int(0, int.MaxValue));

    public static ConductId Of(CompanyId company, Timestamp at) =>
        new(company, (int)(at.UnixMs / DayMs));

    public int CompareTo(ConductId other)
    {
        int order = Company.CompareTo(other.Company);
        return order != 0 ? order : Day.CompareTo(other.Day);
    }

    public static bool operator <(ConductId left, ConductId right) => left.CompareTo(right) < 0;

    public static bool operator >(ConductId left, ConductId right) => left.CompareTo(right) > 0;

    public static bool operator <=(ConductId left, ConductId right) => left.CompareTo(right) <= 0;

    public static bool operator >=(ConductId left, ConductId right) => left.CompareTo(right) >= 0;
}

/// <summary>
/// How a company kept its word on a day: public, so that everybody sees whose offers and whose
/// reservations are good.
/// </summary>
/// <param name="Accepted">Legs at its EVSEs that it accepted.</param>
/// <param name="Refused">Legs there that it refused.</param>
/// <param name="Silent">Legs there that it did not answer in time.</param>
/// <param name="Served">Promised legs there at which a car charged.</param>
/// <param name="Broken">Promised legs there that it did not keep.</param>
/// <param name="Trips">Trips of its own drivers that were confirmed.</param>
/// <param name="Used">Legs of theirs at which they charged.</param>
/// <param name="Unused">Legs of theirs to which nobody came.</param>
/// <param name="Emergencies">Trips of theirs that went before all others.</param>
/// <param name="FailedDisputes">Its disputes that it withdrew or lost. Absent if there are none.
/// </param>
public sealed record Conduct(
    long Accepted = 0,
    long Refused = 0,
    long Silent = 0,
    long Served = 0,
    long Broken = 0,
    long Trips = 0,
    long Used = 0,
    long Unused = 0,
    long Emergencies = 0,
    long? FailedDisputes = null)
{
    public static Codec<Conduct> Codec { get; } = RecordCodec<Conduct>.Versioned(1)
        .Field(1, "accepted", x => x.Accepted, Count)
        .Field(2, "refused", x => x.Refused, Count)
        .Field(3, "silent", x => x.Silent, Count)
        .Field(4, "served", x => x.Served, Count)
        .Field(5, "broken", x => x.Broken, Count)
        .Field(6, "trips", x => x.Trips, Count)
        .Field(7, "used", x => x.Used, Count)
        .Field(8, "unused", x => x.Unused, Count)
        .Field(9, "emergencies", x => x.Emergencies, Count)
        .OptionalValue(10, "failedDisputes", x => x.FailedDisputes, Count);

    private static Codec<long> Count => Codecs.Long(0, long.MaxValue);

    /// <summary>What two days come to.</summary>
    public Conduct Plus(Conduct other) => new(
        Accepted + other.Accepted,
        Refused + other.Refused,
        Silent + other.Silent,
        Served + other.Served,
        Broken + other.Broken,
        Trips + other.Trips,
        Used + other.Used,
        Unused + other.Unused,
        Emergencies + other.Emergencies,
        (FailedDisputes + other.FailedDisputes) ?? FailedDisputes ?? other.FailedDisputes);
}
