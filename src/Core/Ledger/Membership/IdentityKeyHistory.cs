using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger;

/// <summary>Which identity keys a company ever had, by genesis and all changes.</summary>
public static class IdentityKeyHistory
{
    /// <summary>Every identity key of a company, the newest first; none for who never was a
    /// member.</summary>
    public static ImmutableArray<PublicKey> Of(LedgerState state, CompanyId company) =>
        Of(state.Genesis, state.MemberHistory, company);

    /// <summary>
    /// Returns whether a key that the company had was revoked: a vote or the recovery key replaced
    /// all its keys at some later time.
    /// </summary>
    public static bool IsRevoked(LedgerState state, CompanyId company, PublicKey key)
    {
        MemberChange.ReplaceKeys? last = state.MemberHistory.Values.Select(each => each.Change)
            .OfType<MemberChange.ReplaceKeys>()
            .LastOrDefault(each => each.Company == company);
        return last is not null && Of(state, company)
            .SkipWhile(each => each != last.Keys.Member.IdentityKey).Skip(1).Contains(key);
    }

    internal static ImmutableArray<PublicKey> Of(Working state, CompanyId company) =>
        Of(state.Genesis, state.MemberHistory.Rows, company);

    /// <summary>Lists the keys that a company had as a member at or after a time, oldest first.
    /// </summary>
    internal static IEnumerable<PublicKey> Since(Working state, CompanyId company, long unixMs)
    {
        PublicKey? key = state.Genesis.Draft.Founders
            .FirstOrDefault(each => each.Member.Company == company)?.Member.IdentityKey;
        foreach (ConcludedChange each in state.MemberHistory.Rows.Values)
        {
            PublicKey? next = KeyAfter(each.Change, company, key);
            if (key is { } ended && next != key && each.At.UnixMs >= unixMs)
            {
                yield return ended;
            }

            key = next;
        }

        if (key is { } current)
        {
            yield return current;
        }
    }

    private static PublicKey? KeyAfter(MemberChange change, CompanyId company, PublicKey? before)
    {
        if (change.Joining is { Member: var joined } && joined.Company == company)
        {
            return joined.IdentityKey;
        }

        if (change is MemberChange.Rotate { Key: KeyChange.IdentityKey rotated } rotate
            && rotate.Company == company)
        {
            return rotated.Key;
        }

        // A former member gets no right to issue vouchers from new keys.
        if (change is MemberChange.ReplaceKeys keys && keys.Company == company)
        {
            return before is null ? null : keys.Keys.Member.IdentityKey;
        }

        return change.AllLeaving().Contains(company) ? null : before;
    }

    private static ImmutableArray<PublicKey> Of(
        Genesis genesis,
        ImmutableSortedDictionary<long, ConcludedChange> history,
        CompanyId company)
    {
        List<PublicKey> keys =
        [
            .. genesis.Draft.Founders.Where(each => each.Member.Company == company)
                .Select(each => each.Member.IdentityKey),
        ];
        foreach (ConcludedChange each in history.Values)
        {
            if (each.Change.NewKeys is { } joined && joined.Company == company)
            {
                keys.Add(joined.IdentityKey);
            }
            else if (each.Change
                is MemberChange.Rotate { Key: KeyChange.IdentityKey rotated } change
                && change.Company == company)
            {
                keys.Add(rotated.Key);
            }
        }

        keys.Reverse();
        return [.. keys.Distinct()];
    }
}
