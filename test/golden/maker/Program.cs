using Tomada.Golden;
using Tomada.Ledger;
using Tomada.Primitives;
using Archive = Tomada.Golden.Archive;

// make.sh passes the folder for the golden data, a work folder, the part to make, and the sources
// of the release. The work folder of the part "chains" holds the recordings; the others are empty.
string target = Directory.CreateDirectory(args[0]).FullName;
string work = Directory.CreateDirectory(args[1]).FullName;
return args[2] switch
{
    "chains" => MakeChains(),
    "network" => await MakeNetworkAsync(),
    "ocpp" => await MakeGatewayAsync(),
    "companies" => await MakeCompaniesAsync(),
    "billing" => await MakeBillingAsync(),
    "money" => await MakeMoneyAsync(),
    "contracts" => MakeContracts(),
    _ => throw new ArgumentException($"Unknown part '{args[2]}'."),
};

int MakeChains()
{
    using Chain network = NetworkStory.Tell(out _);
    List<AppliedBlock> stored = [.. network.Applied];
    int faults = network.Faults;
    foreach ((string name, Func<Chain> tell) in ((string, Func<Chain>)[])
    [
        ("reservations", ReservationStory.Tell),
        ("disputes", DisputeStory.Tell),
        ("credits", CreditStory.Tell),
        ("netting", NettingStory.Tell),
        ("parking", ParkingStory.Tell),
        ("upgrade", UpgradeStory.Tell),
        ("limits", LimitsStory.Tell),
    ])
    {
        using Chain chain = tell();
        faults += chain.Faults;
        stored.AddRange(chain.Applied);
        StoreChain(name, chain.Applied);
    }

    if (faults > 0)
    {
        return 1;
    }

    foreach ((string name, AppliedBlock[] blocks) in RecordedChains.Choose(work, stored))
    {
        StoreChain(name, blocks);
    }

    File.WriteAllLines(
        Path.Combine(target, "reasons.txt"),
        Enum.GetValues<ReasonCode>().Select(each => $"{(int)each} {each}"));
    return 0;
}

void StoreChain(string name, IReadOnlyList<AppliedBlock> blocks)
{
    Texts.WriteRoots(Path.Combine(target, $"{name}.roots.txt"), blocks);
    Texts.WriteOutcomes(Path.Combine(target, $"{name}.outcomes.txt"), blocks);
    Archive.PackChain(blocks, Path.Combine(target, $"{name}.blocks.br"));
}

async Task<int> MakeNetworkAsync()
{
    using Chain chain = NetworkStory.Tell(out TripId driven);
    if (chain.Faults > 0)
    {
        return 1;
    }

    foreach (CompanyId company in World.Founders)
    {
        DataDirectory.Write(chain, company, Path.Combine(work, company.Value));
    }

    // The third company's node executes its chain from genesis on.
    DataDirectory.Snapshot(chain, World.A, Path.Combine(work, World.A.Value));
    DataDirectory.Snapshot(chain, World.B, Path.Combine(work, World.B.Value));
    using (RunningNetwork network = new(chain, work))
    {
        await network.GoOnAsync(driven);
    }

    AppliedBlock[] blocks = [.. Archive.Read(Path.Combine(work, World.A.Value))];
    Texts.WriteRoots(Path.Combine(target, "network.roots.txt"), blocks);
    Texts.WriteOutcomes(Path.Combine(target, "network.outcomes.txt"), blocks);
    Archive.PackFolder(work, Path.Combine(target, "network.tar.br"));
    return 0;
}

async Task<int> MakeGatewayAsync()
{
    await OcppGateway.RunAsync(work);
    Archive.PackFolder(work, Path.Combine(target, "ocpp.tar.br"));
    return 0;
}

async Task<int> MakeCompaniesAsync()
{
    await using (CompanyNetwork network = new(work))
    {
        await new CompanyStory(network).RunAsync();
    }

    Archive.PackFolder(work, Path.Combine(target, "companies.tar.br"));
    return 0;
}

async Task<int> MakeBillingAsync()
{
    await using (CompanyNetwork network = new(work))
    {
        await new BillingStory(network).RunAsync();
    }

    Archive.PackFolder(work, Path.Combine(target, "billing.tar.br"));
    return 0;
}

async Task<int> MakeMoneyAsync()
{
    await using (CompanyNetwork network = new(work))
    {
        using MoneyStory story = new(network);
        await story.RunAsync();
    }

    Archive.PackFolder(work, Path.Combine(target, "money.tar.br"));

    // This comes after the archive, because opening a database merges its write-ahead log.
    Texts.WriteSchemas(Path.Combine(target, "schemas.txt"), Path.Combine(work, World.A.Value));
    return 0;
}

int MakeContracts()
{
    Contracts.Store(args[3], work, target);
    return 0;
}
