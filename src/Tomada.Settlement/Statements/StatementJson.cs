using System.Text.Json;
using Tomada.Primitives;

namespace Tomada.Settlement.Statements;

/// <summary>One JSON document; amounts are integers of minor units, as everywhere.</summary>
internal sealed class StatementJson : IStatementFile
{
    /// <summary>Bytes that wait before they are written.</summary>
    private const int WaitingBytes = 64 * 1_024;

    private readonly CompanyId _company;
    private readonly Utf8JsonWriter _json;

    public StatementJson(Statement statement, Stream file)
    {
        _company = statement.Company;
        _json = new Utf8JsonWriter(file);
        _json.WriteStartObject();
        _json.WriteString("company", _company.Value);
        _json.WriteNumber("period", statement.Period.Number);
        _json.WriteString("from", statement.Period.From.ToString());
        if (statement.Period.Until is { } until)
        {
            _json.WriteString("until", until.ToString());
        }

        if (statement.HeadSize is { } size)
        {
            _json.WriteNumber("headSize", size);
            _json.WriteString("headRoot", statement.HeadRoot);
        }

        _json.WriteStartArray("lines");
    }

    public async ValueTask WriteAsync(StatementLine line, CancellationToken stop)
    {
        _json.WriteStartObject();
        _json.WriteString("kind", StatementCsv.NameOf(line.Kind));
        _json.WriteString("id", line.Id);
        _json.WriteString("trip", line.Leg.Trip.ToString());
        _json.WriteNumber("leg", line.Leg.Number);
        _json.WriteString("debtor", line.Debtor.Value);
        _json.WriteString("creditor", line.Creditor.Value);
        if (line.Evse is { } evse)
        {
            _json.WriteString("evse", evse.ToString());
        }

        _json.WriteString("time", line.Time.ToString());
        WriteSums(line.EnergyWh, line.Net, line.Total, line.PositionOf(_company));
        if (line.Entry is { } entry)
        {
            _json.WriteNumber("entry", entry);
        }

        _json.WriteEndObject();
        if (_json.BytesPending > WaitingBytes)
        {
            await _json.FlushAsync(stop);
        }
    }

    public async ValueTask EndAsync(
        IEnumerable<StatementTotal> totals, CancellationToken stop)
    {
        _json.WriteEndArray();
        _json.WriteStartArray("totals");
        foreach (StatementTotal each in totals)
        {
            _json.WriteStartObject();
            _json.WriteNumber("lines", each.Lines);
            WriteSums(each.EnergyWh, each.Net, each.Total, each.Position);
            _json.WriteEndObject();
        }

        _json.WriteEndArray();
        _json.WriteEndObject();
        await _json.FlushAsync(stop);
    }

    public ValueTask DisposeAsync() => _json.DisposeAsync();

    private void WriteSums(long energyWh, Money net, Money total, Money position)
    {
        _json.WriteNumber("energyWh", energyWh);
        Write("net", net);
        Write("tax", total - net);
        Write("total", total);
        Write("position", position);
    }

    private void Write(string name, Money money)
    {
        _json.WritePropertyName(name);
        Money.Codec.WriteJson(_json, money);
    }
}
