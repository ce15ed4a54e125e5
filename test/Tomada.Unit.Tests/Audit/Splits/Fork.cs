using System.Collections.Immutable;
using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Audit.Tests.Splits;

/// <summary>2q − n liars, who alone sign on both sides of height 1.</summary>
internal sealed class Fork
{
    private readonly CompanyId[] _all;

    public Fork(int n)
    {
        Forger = Forger.Founded(n);
        _all = [.. Forger.Members.Members.Select(each => each.Company)];
        Liars = [.. _all.Take(Quorum.LiarsToFork(n))];
        Genesis genesis = Forger.State.Genesis;
        SignedTransaction site = SignedTransaction.Sign(
            new Transaction(
                genesis.NetworkId, _all[0], 0, 1,
                new Timestamp(genesis.Draft.Time.UnixMs + 60_000),
                new PutLocation(
                    LocationId.Parse($"{_all[0]}/site"), "Posto", "BR-101 km 1", "Salvador",
                    -12_970_000, -38_500_000, "America/Bahia")),
            Simulation.Consensus.StandInSignatures.SignerOf(
                Forger.State.Members[_all[0]].IdentityKey));
        One = Forger.Sound(1_000, site);
        Other = Forger.Sound(2_000, site);
    }

    public Forger Forger { get; }

    public ImmutableSortedSet<CompanyId> Liars { get; }

    /// <summary>Who lied to nobody.</summary>
    public CompanyId[] Honest => [.. _all.Except(Liars)];

    public Block One { get; }

    public Block Other { get; }

    /// <summary>A block with no vote of anybody.</summary>
    public ConsensusMessage.Decided Unproven(Block block)
    {
        ConsensusMessage.Decided one =
            Forger.Decide(block, 0, WithLiars(first: true), null);
        return one with
        {
            Certificate = one.Certificate with
            {
                Seals = [.. one.Certificate.Seals.Select(
                    each => each with { Signature = new byte[Signing.SignatureSize] })],
            },
        };
    }

    /// <summary>A quorum: the liars and the first, or the last, of the honest.</summary>
    public CompanyId[] WithLiars(bool first)
    {
        int missing = Forger.Members.Q - Liars.Count;
        return [.. Liars, .. first ? Honest.Take(missing) : Honest.TakeLast(missing)];
    }

    public TestMirror Mirror(ConsensusMessage.Decided tip) => Forger.Mirror(tip, [_all[0]]);

    /// <summary>Each head is cosigned by an honest company that saw no other.</summary>
    public SplitReport Compare(ConsensusMessage.Decided one, ConsensusMessage.Decided other)
    {
        using TestMirror first = Forger.Mirror(one, [_all[^1]]);
        using TestMirror second = Forger.Mirror(other, [_all[^2]]);
        return SplitView.Compare([first.Folder, second.Folder], TestMirror.Verify);
    }
}
