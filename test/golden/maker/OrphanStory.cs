using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>
/// Chains on which edition 2 depends on when the nodes restarted. A running node loses track of
/// some unused tariff contents, and a node that loads a snapshot finds and removes them.
/// </summary>
internal static class OrphanStory
{
    private const int LegsPerTrip = 16;

    /// <summary>No node restarts, so the overwritten contents stay.</summary>
    public static Chain Kept()
    {
        Chain chain = Begin("golden orphan kept", out Digest[] orphans);
        Continue(chain);
        chain.Expect(orphans.All(each => Has(chain, each)), "the orphans stay");

        // An orphan that is published again and then replaced is removed in the ordinary way.
        Digest adopted = Overwrite(chain, B, 3_100_000);
        chain.Apply(B, new PutTariff(TariffOf(B), PerKwh(3_100_000)));
        chain.Apply(B, new PutTariff(TariffOf(B), PerKwh(3_300_000)));
        Continue(chain);
        chain.Expect(!Has(chain, adopted), "the content that was published again is removed");
        chain.Expect(orphans.All(each => Has(chain, each)), "the other orphans stay");
        return chain;
    }

    /// <summary>The nodes restart twice, and each time the next block removes orphans.</summary>
    public static Chain Removed()
    {
        Chain chain = Begin("golden orphan removed", out Digest[] orphans);
        Continue(chain);
        ReloadAndRemove(chain, orphans);
        Continue(chain);
        Digest second = Overwrite(chain, B, 3_100_000);
        Continue(chain);
        ReloadAndRemove(chain, second);
        Continue(chain);
        return chain;
    }

    /// <summary>
    /// Invented hashes of waiting trips delay the removal of a real tariff, until a restart drops
    /// them. The first round has no restart.
    /// </summary>
    public static Chain Waiting()
    {
        Chain chain = new("golden orphan waiting", isSimulated: false, Start, A, B, C);
        StationStory.Publish(chain);

        Digest replaced = FillLooseIndex(chain, round: 1, A);
        Renew(chain);
        chain.Expect(Has(chain, replaced), "invented hashes delay the removal");
        Renew(chain);
        chain.Expect(!Has(chain, replaced), "the tariff is removed one block late");

        replaced = FillLooseIndex(chain, round: 2, A);
        ReloadAndRemove(chain, replaced);
        Renew(chain);

        // Twice as many, so that they still fill the index after one more block.
        replaced = FillLooseIndex(chain, round: 3, A, C);
        Renew(chain);
        ReloadAndRemove(chain, replaced);
        Continue(chain);
        return chain;
    }

    private static Chain Begin(string name, out Digest[] orphans)
    {
        Chain chain = new(name, isSimulated: false, Start, A, B, C);
        StationStory.Publish(chain);
        Digest overwritten = Overwrite(chain, A, 2_100_000);
        Renew(chain);

        Tariff brief = PerKwh(1_700_000);
        TariffId id = TariffOf(B, "brief");
        chain.OkInOrder(B, new PutTariff(id, brief), new WithdrawTariff(id));
        chain.Seal();
        Renew(chain);

        OcpiTariff first = Full(C) with { MinPrice = null };
        chain.OkInOrder(
            C,
            new PutOcpiTariff(TariffOf(C, "night"), first),
            new PutOcpiTariff(TariffOf(C, "night"), first with { MaxPrice = null }));
        chain.Seal();
        orphans = [overwritten, brief.Hash(), first.Hash()];
        return chain;
    }

    /// <summary>Sets two prices in one block, and returns the hash of the first.</summary>
    private static Digest Overwrite(Chain chain, CompanyId company, long priceMicros)
    {
        Tariff first = PerKwh(priceMicros);
        chain.OkInOrder(
            company,
            new PutTariff(TariffOf(company), first),
            new PutTariff(TariffOf(company), PerKwh(priceMicros + 100_000)));
        chain.Seal();
        return first.Hash();
    }

    private static void ReloadAndRemove(Chain chain, params Digest[] contents)
    {
        chain.Expect(contents.All(each => Has(chain, each)), "the contents are still there");
        chain.Reload();
        Renew(chain);
        chain.Expect(!contents.Any(each => Has(chain, each)), "the next block removes them");
    }

    /// <summary>Ordinary work: a session, a price change and a pause of eight days.</summary>
    private static void Continue(Chain chain)
    {
        ChargingStory.Accepted(chain, B, Leg(chain, Evse(A), Later(chain)));
        chain.Apply(C, new PutTariff(
            TariffOf(C), PerKwh(400_000 + (chain.State.Height * 1_000), Currency.Eur)));
        Renew(chain);
        chain.Skip(TimeSpan.FromDays(8));
        Renew(chain);
    }

    /// <summary>
    /// Ends with the block that retires 65 trips of each eMSP and replaces a real tariff. Returns
    /// the hash of that tariff, which sorts after all invented hashes.
    /// </summary>
    private static Digest FillLooseIndex(Chain chain, int round, params CompanyId[] homes)
    {
        Tariff real = PerKwh(5_000_000 + round);
        chain.Apply(B, new PutTariff(TariffOf(B, "spare"), real));
        LegRequest taken = Leg(chain, Evse(B), Later(chain));
        TripId blocking = TripStory.Confirm(chain, A, Trip(taken));
        WaitRequest wait = new(
            chain.Next.Plus(TimeSpan.FromMinutes(1)), [[.. Enumerable.Repeat(taken, LegsPerTrip)]]);
        int invented = 0;
        foreach (CompanyId home in homes)
        {
            for (int i = 0; i <= LedgerLimits.RetiringMax / LegsPerTrip; i++)
            {
                chain.Ok(home, Trip([.. Enumerable.Range(0, LegsPerTrip).Select(Invent)]) with
                {
                    Wait = wait,
                });
            }
        }

        chain.Seal();
        chain.Skip(TimeSpan.FromMinutes(2));
        chain.Apply(A, new CancelTrip(blocking));
        chain.Skip(TimeSpan.FromDays(8));
        chain.Apply(B, new PutTariff(TariffOf(B, "spare"), PerKwh(6_000_000 + round)));
        chain.Expect(chain.State.Trips.IsEmpty, "the waiting trips are retired");
        return real.Hash();

        LegRequest Invent(int leg) => taken with
        {
            Evse = EvseId.Parse("xx-zzz/none"),
            Tariff = Digest.Parse($"{(round << 16) + invented++:x64}"),
            PriceCap = Brl(-5),
        };
    }

    /// <summary>Makes a block that touches no tariff.</summary>
    private static void Renew(Chain chain)
    {
        StationStory.Offer(chain, Founders);
        chain.Seal();
    }

    private static bool Has(Chain chain, Digest content) =>
        chain.State.Tariffs.ContainsKey(content) || chain.State.OcpiTariffs.ContainsKey(content);
}
