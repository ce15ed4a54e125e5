using Tomada.Ledger;
using Tomada.Primitives;
using static Tomada.Golden.World;

namespace Tomada.Golden;

/// <summary>Three companies publish what they have, and are refused in every way.</summary>
internal static class StationStory
{
    public static void Tell(Chain chain)
    {
        foreach (CompanyId company in Founders)
        {
            chain.Ok(company, Location(company));
            chain.Ok(company, new PutTariff(TariffOf(company), Simple(company)));
            chain.Ok(company, new PutOcpiTariff(TariffOf(company, "night"), Full(company)));
        }

        chain.No(A, Location(B), "location: br-bbb/site is not the sender's");
        chain.No(A, new PutTariff(TariffOf(B), Simple(B)), "tariff: br-bbb/day is not the sender");
        chain.No(A, new PutOcpiTariff(TariffOf(B), Full(B)), "tariff: br-bbb/day is not");
        chain.No(
            A,
            new PutOcpiTariff(TariffOf(A), Full(A) with { TimeZones = "1999a" }),
            "timeZones: allowed is");
        OcpiElement current = new(
            [new OcpiPrice(PriceDimension.Energy, 1, null, 1)],
            new PriceRestrictions { MinCurrentMa = 1 });
        chain.No(
            A,
            new PutOcpiTariff(TariffOf(A), Full(A) with { Elements = [current] }),
            "restrictions: a station's readings state no current");
        chain.Seal();
        Evses(chain);
        Offers(chain);
    }

    /// <summary>Gives each member a location, two tariffs and two available EVSEs.</summary>
    public static void Publish(Chain chain)
    {
        CompanyId[] members = [.. chain.State.Members.Keys];
        foreach (CompanyId company in members)
        {
            chain.Ok(company, Location(company));
            chain.Ok(company, new PutTariff(TariffOf(company), Simple(company)));
            chain.Ok(company, new PutOcpiTariff(
                TariffOf(company, "night"),
                Full(company) with { TimeZones = Edition.Of(chain.State.Rules).TimeZones[^1] }));
        }

        chain.Seal();
        foreach (CompanyId company in members)
        {
            chain.Ok(company, Plug(Evse(company)));
            chain.Ok(company, Plug(Evse(company, 2), "night"));
        }

        chain.Seal();
        Offer(chain, members);
        chain.Seal();
    }

    /// <summary>Publishes one more EVSE and makes it available for 30 days.</summary>
    public static void Add(Chain chain, PutEvse evse)
    {
        chain.Apply(evse.Evse.Company, evse);
        chain.Apply(evse.Evse.Company, new SetEvseAvailability(
            evse.Evse, Availability.Available, chain.Next.Plus(TimeSpan.FromDays(30))));
    }

    private static void Evses(Chain chain)
    {
        foreach (CompanyId company in Founders)
        {
            chain.Ok(company, Plug(Evse(company)));
            chain.Ok(company, Plug(Evse(company, 2), "night"));
            chain.Ok(company, Plug(Evse(company, 3)));
        }

        PutEvse own = Plug(Evse(A, 4));
        chain.No(A, Plug(Evse(B)), "evse: br-bbb/evse-1 is not the sender's");
        chain.No(A, own with { Location = Site(B) }, "location: br-bbb/site is not the sender's");
        chain.No(A, own with { Tariff = TariffOf(B) }, "tariff: br-bbb/day is not the sender's");
        chain.No(
            A,
            own with { Location = LocationId.Parse("br-aaa/none") },
            "location: br-aaa/none is not on the ledger");
        chain.No(
            A, own with { Tariff = TariffOf(A, "none") }, "tariff: br-aaa/none is not on the");
        chain.No(
            A,
            own with { Connectors = [own.Connectors[1], own.Connectors[0]] },
            "connectors: number 1 does not ascend");
        chain.Seal();
        chain.Ok(A, Location(A) with { Location = LocationId.Parse("br-aaa/other") });
        chain.Seal();
        chain.No(
            A,
            Plug(Evse(A)) with { Location = LocationId.Parse("br-aaa/other") },
            "location: br-aaa/evse-1 stands at br-aaa/site and cannot move");
        chain.Seal();
    }

    /// <summary>The third plug of each company is offered by nobody.</summary>
    private static void Offers(Chain chain)
    {
        Offer(chain, Founders);
        Timestamp soon = chain.Next.Plus(TimeSpan.FromDays(1));
        chain.No(
            A,
            new SetEvseAvailability(Evse(B), Availability.Available, soon),
            "evse: br-bbb/evse-1 is not the sender's");
        chain.No(
            A,
            new SetEvseAvailability(Evse(A, 9), Availability.Available, soon),
            "evse: br-aaa/evse-9 is not on the ledger");
        chain.No(
            A,
            new SetEvseAvailability(Evse(A), Availability.Available, Start),
            "is not within the 30 days after");
        chain.Ok(A, new SetEvseAvailability(Evse(A, 3), Availability.OutOfOrder, soon));
        chain.Seal();
    }

    /// <summary>Every company offers its first two plugs for as long as it may.</summary>
    public static void Offer(Chain chain, IEnumerable<CompanyId> companies)
    {
        Timestamp until = chain.Next.Plus(TimeSpan.FromDays(30));
        foreach (CompanyId company in companies)
        {
            for (int number = 1; number <= 2; number++)
            {
                chain.Ok(company, new SetEvseAvailability(
                    Evse(company, number), Availability.Available, until));
            }
        }
    }
}
