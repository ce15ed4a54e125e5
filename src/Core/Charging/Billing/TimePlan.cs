using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Charging;

/// <summary>Places charging and parking in the slots where together they cost least.</summary>
internal static class TimePlan
{
    /// <summary>
    /// Lists the use of all time in order. In each slot, parking comes first and charging last. The
    /// time between them is unbilled.
    /// </summary>
    public static IEnumerable<(TimeWindow Time, Activity Use)> Make(
        List<RatedSlot> rated, long chargingMs, long parkingMs)
    {
        Slot[] slots = [.. rated.Select(each => new Slot(each))];
        Fill(slots, chargingMs, parkingMs);
        long atMs = rated[0].Window.From.UnixMs;
        foreach (Slot slot in slots)
        {
            (long Ms, Activity Use)[] parts =
            [
                (slot.ParkingMs, Activity.Parking),
                (slot.FreeMs, Activity.Unbilled),
                (slot.ChargingMs, Activity.Charging),
            ];
            foreach ((long ms, Activity use) in parts.Where(each => each.Ms > 0))
            {
                yield return (new(new(atMs), new(atMs + ms)), use);
                atMs += ms;
            }
        }
    }

    /// <summary>
    /// Gives charging the cheapest slots. Parking then takes the cheapest free time, or the place
    /// of charging if moving that costs less.
    /// </summary>
    private static void Fill(Slot[] slots, long chargingMs, long parkingMs)
    {
        Queue<Slot> forCharging = new(slots.OrderBy(each => each.Rates.Charging));
        Queue<Slot> forParking = new(slots.OrderBy(each => each.Rates.Parking));
        PriorityQueue<Slot, (Int128 Extra, long FromMs)> charged = new();
        while (chargingMs > 0)
        {
            chargingMs -= Charge(chargingMs);
        }

        while (parkingMs > 0)
        {
            Slot slot = FindFree(forParking);
            if (charged.TryPeek(out Slot? taken, out var rank)
                && rank.Extra + FindFree(forCharging).Rates.Charging < slot.Rates.Parking)
            {
                charged.Dequeue();
                long movedMs = Charge(Math.Min(parkingMs, taken.ChargingMs));
                taken.ChargingMs -= movedMs;
                Offer(taken);
                slot = taken;
            }

            long ms = Math.Min(parkingMs, slot.FreeMs);
            slot.ParkingMs += ms;
            parkingMs -= ms;
        }

        long Charge(long mostMs)
        {
            Slot slot = FindFree(forCharging);
            long ms = Math.Min(mostMs, slot.FreeMs);
            slot.ChargingMs += ms;
            Offer(slot);
            return ms;
        }

        void Offer(Slot slot)
        {
            if (slot.ChargingMs > 0)
            {
                RatedSlot rates = slot.Rates;
                charged.Enqueue(slot, (rates.Parking - rates.Charging, rates.Window.From.UnixMs));
            }
        }
    }

    private static Slot FindFree(Queue<Slot> slots)
    {
        while (slots.Peek().FreeMs == 0)
        {
            slots.Dequeue();
        }

        return slots.Peek();
    }

    private sealed class Slot(RatedSlot rates)
    {
        public RatedSlot Rates => rates;

        public long ChargingMs { get; set; }

        public long ParkingMs { get; set; }

        public long FreeMs =>
            rates.Window.Until.UnixMs - rates.Window.From.UnixMs - ChargingMs - ParkingMs;
    }
}
