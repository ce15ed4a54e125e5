using Tomada.DeviceApi;
using Tomada.Ledger;

namespace Tomada.Devices.Tests;

/// <summary>
/// Devices say some values of the ledger; they are cast by number, so both lists are one.
/// </summary>
public sealed class MirroredEnumTests
{
    [Fact]
    public void A_reservation_has_the_states_of_a_trip() =>
        AssertSame<TripState, ReservationState>();

    [Fact]
    public void A_session_ends_for_the_reasons_of_the_ledger() =>
        AssertSame<EndReason, SessionEndReason>();

    /// <summary>Devices know one value more: 0 is what a later version may add.</summary>
    private static void AssertSame<TLedger, TDevices>()
        where TLedger : struct, Enum
        where TDevices : struct, Enum =>
        Assert.Equal(
            Enum.GetValues<TLedger>().Select(each => (Convert.ToInt32(each), each.ToString())),
            Enum.GetValues<TDevices>().Select(each => (Convert.ToInt32(each), each.ToString()))
                .Where(each => each.Item1 != 0));
}
