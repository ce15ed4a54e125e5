using Tomada.Ledger.Tests.AdHoc;
using Tomada.Primitives;
using static Tomada.Testing.LedgerWorld;

namespace Tomada.Ledger.Tests.Clearing;

public class FormerMemberVoucherTests
{
    [Theory]
    [InlineData(96, true)]
    [InlineData(98, false)]
    public void A_report_is_admitted_by_the_time_of_the_next_block(int days, bool isAdmitted)
    {
        LedgerWorld world = OfFive();
        AdHocSession session = new(world);
        world.Leave(B);
        Timestamp now = world.State.Time.Plus(TimeSpan.FromDays(days));
        SignedTransaction report =
            world.Transaction(B, session.Report, 1, 1, now.Plus(TimeSpan.FromMinutes(1)));

        Assert.Equal(isAdmitted, Admission.Refuse(world.State, report, now, Verify) is null);
    }
}
