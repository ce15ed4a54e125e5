using Tomada.DeviceApi;

namespace Tomada.Devices;

/// <summary>What a car hears without having asked.</summary>
internal sealed class CarEars(
    string car, TripProgress trips, ReceiptFolder receipts, IProgress<CarEvent> progress)
{
    public void Hear(DownTopic topic, Envelope said)
    {
        switch (topic)
        {
            case DownTopic.ReservationEvent when said.TryRead(out ReservationBody? changed, out _):
                trips.FollowMoves(changed);
                progress.Report(new CarEvent.ReservationChanged(car, changed));
                break;
            case DownTopic.ReceiptEvent when said.TryRead(out ReceiptBody? receipt, out _):
                Keep(receipt);
                break;
            case DownTopic.PriceEvent when said.TryRead(out PriceBody? price, out _):
                trips.Hear(price);
                progress.Report(new CarEvent.Priced(car, price));
                break;
            case DownTopic.ProgressEvent when said.TryRead(out ProgressBody? session, out _):
                progress.Report(new CarEvent.SessionProgress(car, session));
                break;
            case DownTopic.PlanAdviceEvent when said.TryRead(out PlanAdviceBody? advice, out _):
                progress.Report(new CarEvent.Advised(car, advice));
                break;
            case DownTopic.LegBrokenEvent when said.TryRead(out LegBrokenBody? broken, out _):
                progress.Report(new CarEvent.LegBroken(car, broken));
                break;
            default:
                break;
        }
    }

    public void Keep(ReceiptBody receipt) => progress.Report(
        new CarEvent.ReceiptKept(car, receipt.Trip, receipts.Keep(receipt)));
}
