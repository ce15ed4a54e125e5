using System.Text;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Settlement.Statements;

/// <summary>
/// CSV (RFC 4180). It holds ids, times and numbers alone, never what somebody typed: nothing needs
/// a quote, and no spreadsheet finds a formula.
/// </summary>
public sealed class StatementCsv : IStatementFile
{
    private const string Header =
        "kind,id,trip,leg,debtor,creditor,evse,time,energyWh,net,tax,total,currency,position,"
        + "entry,headSize,headRoot\r\n";

    private readonly Statement _statement;
    private readonly StreamWriter _file;

    public StatementCsv(Statement statement, Stream file)
    {
        _statement = statement;
        _file = new StreamWriter(file, new UTF8Encoding(false), leaveOpen: true);
        _file.Write(Header);
    }

    public async ValueTask WriteAsync(StatementLine line, CancellationToken stop) =>
        await _file.WriteAsync(Csv.Row(
            NameOf(line.Kind), line.Id, line.Leg.Trip, line.Leg.Number, line.Debtor, line.Creditor,
            line.Evse, line.Time, line.EnergyWh, Plain(line.Net), Plain(line.Tax),
            Plain(line.Total), line.Total.Currency, Plain(line.PositionOf(_statement.Company)),
            line.Entry, _statement.HeadSize, _statement.HeadRoot).AsMemory(), stop);

    public async ValueTask EndAsync(
        IEnumerable<StatementTotal> totals, CancellationToken stop)
    {
        foreach (StatementTotal each in totals)
        {
            await _file.WriteAsync(Csv.Row(
                "TOTAL", "", "", "", "", "", "", "", each.EnergyWh, Plain(each.Net),
                Plain(each.Tax), Plain(each.Total), each.Total.Currency, Plain(each.Position), "",
                _statement.HeadSize, _statement.HeadRoot).AsMemory(), stop);
        }
    }

    public ValueTask DisposeAsync() => _file.DisposeAsync();

    internal static string NameOf(LineKind kind) => EnumNames.UpperSnake(kind.ToString());

    /// <summary>An amount without its currency.</summary>
    public static string Plain(Money money) => money.ToString().Split(' ')[0];
}
