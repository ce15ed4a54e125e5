using System.Threading.Channels;
using Tomada.DeviceApi;
using Tomada.Devices;

namespace Tomada.Ocpp;

/// <summary>Passes the transactions of one EVSE to the station, one after another.</summary>
/// <param name="transactions">The charging station's transactions.</param>
internal sealed class ChargerPlugs(TransactionHandler transactions) : IPlugSource
{
    private readonly Channel<IPlug> _plugs = Channel.CreateUnbounded<IPlug>();

    public void PutIn(ChargerPlug plug) => _plugs.Writer.TryWrite(plug);

    public async Task<IPlug> NextAsync(CancellationToken ct) =>
        await _plugs.Reader.ReadAsync(ct).ConfigureAwait(false);

    public bool GoesOn(byte[] secret)
    {
        string text = Convert.ToHexStringLower(secret);
        return transactions.Has(each => each.Secret == text);
    }

    public bool GoesOn(MessageId transaction) =>
        transactions.Has(each => each.Session == transaction.Value);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
