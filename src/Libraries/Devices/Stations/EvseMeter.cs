using System.Globalization;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>The meter of one EVSE: it only counts up, over every restart.</summary>
internal sealed class EvseMeter(IStationRecords records, EvseId evse)
{
    public const string Prefix = "meter-";

    private readonly string _name = Prefix + evse.Name;

    /// <summary>The reading, in Wh; 0 when nothing ever flowed.</summary>
    public long Read() =>
        long.TryParse(records.Read(_name), CultureInfo.InvariantCulture, out long wh) ? wh : 0;

    public void Write(long wh) => records.Write(_name, wh.ToString(CultureInfo.InvariantCulture));

    /// <summary>Adds the energy of an ad hoc session, whose bill does not use this meter.</summary>
    public void Add(long wh) =>
        records.WriteLater(_name, (Read() + wh).ToString(CultureInfo.InvariantCulture));
}
