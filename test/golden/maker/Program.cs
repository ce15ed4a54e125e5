using Tomada.Golden;
using Tomada.Ledger;
using Tomada.Primitives;

// make.sh passes the folder for the golden data, an empty work folder, the part to make, and the
// sources of the release.
string target = Directory.CreateDirectory(args[0]).FullName;
string work = Directory.CreateDirectory(args[1]).FullName;
return args[2] switch
{
    "chains" => MakeChains(),
    "network" => await MakeNetworkAsync(),
    "ocpp" => await MakeGatewayAsync(),
    "contracts" => MakeContracts(),
    _ => throw new ArgumentException($"Unknown part '{args[2]}'."),
};

int MakeChains()
{
    int faults = 0;
    foreach ((string name, Func<Chain> tell) in ((string, Func<Chain>)[])
    [
        ("orphan-kept", OrphanStory.Kept),
        ("orphan-removed", OrphanStory.Removed),
        ("orphan-waiting", OrphanStory.Waiting),
        ("reservations", ReservationStory.Tell),
        ("disputes", DisputeStory.Tell),
        ("netting", NettingStory.Tell),
        ("loopholes", LoopholeStory.Tell),
        ("upgrade", UpgradeStory.Tell),
        ("limits", LimitsStory.Tell),
    ])
    {
        using Chain chain = tell();
        faults += chain.Faults;
        Texts.WriteRoots(Path.Combine(target, $"{name}.roots.txt"), chain.Applied);
        Texts.WriteOutcomes(Path.Combine(target, $"{name}.outcomes.txt"), chain.Applied);
        Archive.PackChain(chain, Path.Combine(target, $"{name}.blocks.br"));
    }

    File.WriteAllLines(
        Path.Combine(target, "reasons.txt"),
        Enum.GetValues<ReasonCode>().Select(each => $"{(int)each} {each}"));
    return faults == 0 ? 0 : 1;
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

int MakeContracts()
{
    Contracts.Store(args[3], work, target);
    return 0;
}
