using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Replication;

/// <summary>Something that happened around a candidate.</summary>
public abstract record FoundingInput
{
    private FoundingInput()
    {
    }

    /// <summary>A mutual handshake succeeded; both know the invitation code.</summary>
    public sealed record CandidateUp(SignedMember Candidate) : FoundingInput
    {
        /// <summary>The newest edition that its program follows; default: this program's.</summary>
        public Edition Edition { get; init; } = Edition.Newest;
    }

    /// <summary>The connection is gone.</summary>
    public sealed record CandidateDown(CompanyId Candidate) : FoundingInput;

    /// <summary>A message over a connection whose handshake succeeded.</summary>
    public sealed record Received(CompanyId From, FoundingMessage Message) : FoundingInput;

    /// <summary>Time passed; what is not answered is sent again. About every 200 ms.</summary>
    public sealed record Tick(Timestamp Wall) : FoundingInput;

    /// <summary>
    /// The operator was invited by a member: this network's genesis is taken over when it is heard.
    /// </summary>
    public sealed record OperatorJoins(Digest Network) : FoundingInput;

    /// <summary>
    /// The operator gives up the bound draft, knowing that its founders are gone for ever, and
    /// forgets the network that others said they had founded.
    /// </summary>
    public sealed record OperatorAbandons : FoundingInput;
}

/// <summary>
/// What the shell must do, in this order; a record is synced before anything after it.
/// </summary>
public abstract record FoundingEffect
{
    private FoundingEffect()
    {
    }

    /// <summary>Replace the durable record.</summary>
    public sealed record Persist(FoundingRecord Record) : FoundingEffect;

    /// <summary>Send to one candidate; loss is allowed.</summary>
    public sealed record Send(CompanyId To, FoundingMessage Message) : FoundingEffect;

    /// <summary>The network exists and this company is one of its founders.</summary>
    public sealed record Founded(Genesis Genesis) : FoundingEffect;

    /// <summary>Tell the operator that a draft is not signed, and why; once for each.</summary>
    public sealed record Declined(CompanyId From, string Why) : FoundingEffect;
}

/// <summary>Where founding stands, for the operator.</summary>
public abstract record FoundingStatus
{
    private FoundingStatus()
    {
    }

    /// <summary>Not enough candidates yet, or the lowest of them has not proposed.</summary>
    /// <param name="Agreed">Who wants to found the same, this company counted.</param>
    /// <param name="Needed">How many found it.</param>
    /// <param name="Apart">Who is connected and does not count, and why.</param>
    public sealed record Waiting(
        int Agreed, int Needed, IReadOnlyList<(CompanyId Company, string Why)> Apart)
        : FoundingStatus;

    /// <summary>A draft is signed; these founders' signatures are missing.</summary>
    public sealed record Signing(Digest Draft, IReadOnlyList<CompanyId> Missing) : FoundingStatus;

    /// <summary>A draft is being given up; these founders have not agreed yet.</summary>
    public sealed record GivingUp(Digest Draft, IReadOnlyList<CompanyId> Missing) : FoundingStatus;

    /// <summary>The network exists.</summary>
    public sealed record Done(Digest Network) : FoundingStatus;

    /// <summary>
    /// Others founded the network without this company: it must join by their vote.
    /// </summary>
    public sealed record MustJoin(Digest Network) : FoundingStatus;

    /// <summary>
    /// Too many drafts were abandoned; see <see cref="FoundingLimits.AbandonedMax"/>.
    /// </summary>
    public sealed record Disturbed : FoundingStatus;
}
