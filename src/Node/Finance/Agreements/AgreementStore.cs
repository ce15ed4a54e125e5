using System.Collections.Immutable;
using Tomada.Charging;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Agreements;

/// <summary>A signed step as this node keeps it.</summary>
internal sealed record StoredStep(AgreementStep Step, byte[] Bytes, Timestamp ReceivedAt)
{
    /// <summary>It leaves out the signature, of which a signer can make many.</summary>
    public Digest Id { get; } = Digest.Of(AgreementStep.Codec.Encode(Step));
}

/// <summary>Everything that this company and one partner have signed.</summary>
internal sealed record PartnerSteps(ImmutableList<StoredStep> Steps, AgreementBook Book);

/// <summary>Stores the signed steps of agreements and adjustments. Thread-safe.</summary>
internal sealed class AgreementStore
{
    private const string Table = "agreement_steps";

    private readonly Lock _gate = new();
    private readonly NodeStore _store;
    private readonly HandlerLedger _ledger;
    private readonly SignMessage _sign;
    private volatile ImmutableSortedDictionary<CompanyId, PartnerSteps> _partners;

    public AgreementStore(NodeStore store, HandlerLedger ledger, SignMessage sign)
    {
        (_store, _ledger, _sign) = (store, ledger, sign);
        _partners = store.Read(db => db.Select(
                "SELECT bytes, received_ms, sha256 FROM agreement_steps ORDER BY number",
                row => Decode(row.Blob(0), row.GetInt64(1), row.Blob(2))))
            .GroupBy(each => each.Step.Signer == Self ? each.Step.Partner : each.Step.Signer)
            .ToImmutableSortedDictionary(each => each.Key, each => Index(each.Key, [.. each]));
    }

    /// <summary>The table. Pass it to <see cref="NodeStore.Open"/>.</summary>
    public static StoreExtension Extension { get; } = new("agreements", [
        """
        CREATE TABLE agreement_steps (
            number INTEGER PRIMARY KEY, bytes BLOB NOT NULL, received_ms INTEGER NOT NULL,
            sha256 BLOB NOT NULL) STRICT;
        """,
    ]);

    public CompanyId Self => _ledger.Self;

    public IEnumerable<AgreementBook> Books => _partners.Values.Select(each => each.Book);

    /// <summary>The credits of single charges that this company has given or received.</summary>
    public IEnumerable<IssuedCredit> Credits => Books.SelectMany(each => each.Credits);

    /// <summary>Gets the partner after new steps are on disk, and whether they were signed now.
    /// </summary>
    public Action<CompanyId, bool>? Changed { get; set; }

    public PartnerSteps Of(CompanyId partner) =>
        _partners.GetValueOrDefault(partner) ?? Index(partner, []);

    /// <inheritdoc cref="AgreedRules"/>
    public ImmutableArray<PriceRule> RulesOf(CompanyId cpo, Timestamp? at) =>
        _partners.GetValueOrDefault(cpo)?.Book.RulesAt(at ?? _ledger.Now()) ?? [];

    /// <summary>Signs and stores the step that follows from the current book, if any.</summary>
    /// <returns>Whether there was a step.</returns>
    /// <exception cref="ControlProblemException">The partner's records are full.</exception>
    public bool Sign(CompanyId partner, Func<AgreementBook, AgreementStep, AgreementStep?> decide)
    {
        lock (_gate)
        {
            if (decide(Of(partner).Book, new(Self, partner, _ledger.Now())) is not { } step)
            {
                return false;
            }

            Invariant.Require(step.IsWellFormed, "a node signs only valid steps");
            if (!Add(partner, [SignNow(step)]))
            {
                throw ControlProblem.Unprocessable(
                    $"This company has reached the limit of its records with {partner}.");
            }
        }

        Changed?.Invoke(partner, true);
        return true;
    }

    /// <summary>Encodes a step for the partner. This company may have replaced its key since.
    /// </summary>
    public byte[] ToSend(StoredStep stored) => stored.Step.Signer == Self
        ? SignedStep.Codec.Encode(SignNow(stored.Step))
        : stored.Bytes;

    /// <summary>Stores the authentic steps among those that a partner has sent.</summary>
    public void Receive(CompanyId partner, IEnumerable<byte[]> sent)
    {
        HashSet<Digest> known = [.. Of(partner).Steps.Select(each => Digest.Of(each.Bytes))];
        SignedStep[] authentic =
        [
            .. sent.Where(each => !known.Contains(Digest.Of(each)))
                .Select(each =>
                    SignedStep.Codec.TryDecode(each, out SignedStep? read, out _) ? read : null)
                .OfType<SignedStep>()
                .Where(each => each.Step.IsWellFormed && each.Step.IsBetween(Self, partner))
                .Where(each => each.Step.At.Since(_ledger.Now()) < AgreementLimits.AheadMax)
                .Where(each => each.IsAuthentic(_ledger.State(), Ed25519.Verify)),
        ];
        if (authentic.Length > 0)
        {
            lock (_gate)
            {
                Add(partner, authentic);
            }

            Changed?.Invoke(partner, false);
        }
    }

    private static StoredStep Decode(byte[] bytes, long receivedMs, byte[] sha256) => new(
        SignedStep.Codec.Decode(RowHash.Check(Table, KeyOf(receivedMs), bytes, sha256)).Step,
        bytes, new Timestamp(receivedMs));

    private static string KeyOf(long receivedMs) => FormattableString.Invariant($"{receivedMs}");

    private static bool HasRoom(IEnumerable<StoredStep> stored, StoredStep next)
    {
        StoredStep[] own = [.. stored.Append(next).Where(x => x.Step.Signer == next.Step.Signer)];
        return own.Sum(each => each.Bytes.Length) <= PriceLimits.SignedBytesMax
            && own.Count(each => each.Step.Credits is not null) <= PriceLimits.CreditsMax
            && own.Count(each => each.Step.Agrees?.ProposedBy == next.Step.Signer)
                <= PriceLimits.AgreementsMax;
    }

    private SignedStep SignNow(AgreementStep step) =>
        new(step, _sign(step.SignedMessage(_ledger.State().Network)));

    private PartnerSteps Index(CompanyId partner, ImmutableList<StoredStep> steps) =>
        new(steps, new AgreementBook(Self, partner, [.. steps.Select(each => each.Step)]));

    /// <summary>Returns false if a step was left out because its signer is at a limit.</summary>
    private bool Add(CompanyId partner, SignedStep[] signed)
    {
        List<StoredStep> all = [.. Of(partner).Steps];
        HashSet<Digest> ids = [.. all.Select(each => each.Id)];
        (int first, bool hasRoom) = (all.Count, true);
        foreach (StoredStep next in signed
            .Select(each => new StoredStep(each.Step, SignedStep.Codec.Encode(each), _ledger.Now()))
            .Where(each => ids.Add(each.Id)))
        {
            hasRoom = HasRoom(all, next);
            all.AddRange(hasRoom ? [next] : []);
        }

        _store.Write(db => all.Skip(first).Sum(each => db.Execute(
            "INSERT INTO agreement_steps VALUES (NULL, ?1, ?2, ?3)",
            each.Bytes, each.ReceivedAt.UnixMs,
            RowHash.Of(Table, KeyOf(each.ReceivedAt.UnixMs), each.Bytes))));
        _partners = _partners.SetItem(partner, Index(partner, [.. all]));
        return hasRoom;
    }
}
