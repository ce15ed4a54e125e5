using System.Globalization;
using System.Text.Json;
using Tomada.Charging;
using Tomada.Primitives;
using Tomada.Settlement.Spreadsheets;

namespace Tomada.Settlement.Statements;

/// <summary>Writes a statement as one JSON document, with amounts in minor units.</summary>
internal sealed class StatementJson : IStatementFile
{
    private const int BufferBytes = 64 * 1_024;

    private readonly Statement _statement;
    private readonly StatementOptions _options;
    private readonly Utf8JsonWriter _json;

    public StatementJson(Statement statement, StatementOptions options, Stream file)
    {
        (_statement, _options) = (statement, options);
        _json = new Utf8JsonWriter(file);
        _json.WriteStartObject();
        StatementTable about = StatementTables.About(statement);
        WriteFields(about.Columns, about.Rows.Single());
        _json.WriteStartArray("lines");
    }

    public async ValueTask WriteAsync(StatementLine line, CancellationToken stop)
    {
        _json.WriteStartObject();
        Write("kind", StatementTables.NameOf(line.Kind));
        Write("id", line.Id);
        Write("trip", line.Leg.Trip.ToString());
        Write("leg", line.Leg.Number);
        Write("debtor", line.Debtor.Value);
        Write("creditor", line.Creditor.Value);
        Write("evse", line.Evse?.ToString());
        Write("time", line.Time);
        WriteSums(line.EnergyWh, line.Net, line.Total);
        Write("position", line.PositionOf(_statement.Company));
        Write("entry", line.Entry);
        Write("period", line.Period);
        Write("type", StatementTables.TypeOf(line));
        Write("reverseCharge", line.IsReverseCharged);
        _json.WriteStartArray("taxes");
        foreach (TaxPart each in line.Taxes)
        {
            _json.WriteStartObject();
            Write("taxRate", each.RatePercent());
            WriteSums(each.EnergyWh, each.Net, each.Total);
            Write("energyNet", each.EnergyNet);
            _json.WriteEndObject();
        }

        _json.WriteEndArray();
        Write("correctsId", line.Corrects is null ? null : line.Id);
        Write("correctsPeriod", line.Corrects?.Period);
        Write("correctsTotal", line.Corrects?.Total);
        _json.WriteEndObject();
        if (_json.BytesPending > BufferBytes)
        {
            await _json.FlushAsync(stop);
        }
    }

    public async ValueTask EndAsync(CancellationToken stop)
    {
        _json.WriteEndArray();
        _json.WriteStartArray("totals");
        foreach (StatementTotal each in _statement.Totals.Values)
        {
            _json.WriteStartObject();
            Write("lines", each.Lines);
            WriteSums(each.EnergyWh, each.Net, each.Total);
            Write("position", each.Position);
            _json.WriteEndObject();
        }

        _json.WriteEndArray();
        WriteTable("partnerTotals", StatementTables.Totals(_statement, _options));
        if (_statement.HasAdvice)
        {
            WriteTable("advice", StatementTables.Advice(_statement, _options));
        }

        _json.WriteEndObject();
        await _json.FlushAsync(stop);
    }

    public ValueTask DisposeAsync() => _json.DisposeAsync();

    private void WriteTable(string name, StatementTable table)
    {
        _json.WriteStartArray(name);
        foreach (object?[] row in table.Rows)
        {
            _json.WriteStartObject();
            WriteFields(table.Columns, row);
            _json.WriteEndObject();
        }

        _json.WriteEndArray();
    }

    private void WriteFields(string[] names, object?[] values)
    {
        for (int i = 0; i < names.Length; i++)
        {
            Write(names[i], values[i]);
        }
    }

    private void WriteSums(long energyWh, Money net, Money total)
    {
        Write("energyWh", energyWh);
        Write("net", net);
        Write("tax", total - net);
        Write("total", total);
    }

    /// <summary>Writes a field, unless its value is null.</summary>
    private void Write(string name, object? value)
    {
        switch (value)
        {
            case null:
                break;
            case Money money:
                _json.WritePropertyName(name);
                Money.Codec.WriteJson(_json, money);
                break;
            case int or long or decimal:
                _json.WriteNumber(name, Convert.ToDecimal(value, CultureInfo.InvariantCulture));
                break;
            case bool flag:
                _json.WriteBoolean(name, flag);
                break;
            default:
                _json.WriteString(name, value is TypedText typed ? typed.Text : value.ToString());
                break;
        }
    }
}
