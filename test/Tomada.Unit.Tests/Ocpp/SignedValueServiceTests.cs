using System.Collections.Immutable;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Calls;
using Tomada.Node.Roaming.Emsp.Cdrs;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Ocpp.Tests;

/// <summary>A CPO bills an eMSP at 2.00 per kWh, and its meter signs the energy.</summary>
public sealed class SignedValueServiceTests : IDisposable
{
    private static readonly CompanyId s_emsp = CompanyId.Parse("br-aaa");
    private static readonly CompanyId s_cpo = CompanyId.Parse("br-bbb");
    private static readonly EvseId s_evse = new(s_cpo, "dc-1");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("tomada-");
    private readonly FakeTimeProvider _wall = new(new(2026, 11, 23, 12, 0, 0, TimeSpan.Zero));
    private readonly Ed25519Key _station = new(Digest.Of([9]).ToArray());
    private readonly SigningMeter _meter = new();
    private readonly Link _link = new();
    private readonly LocalLedger _ledger;
    private readonly NodeStore _cpoStore;
    private readonly NodeStore _emspStore;
    private SignedValueService _cpo = null!;
    private SignedValueService _emsp = null!;

    public SignedValueServiceTests()
    {
        _ledger = new LocalLedger(s_emsp, Rules.Default, _wall, s_cpo);
        _ledger.Offer(s_evse, _station.Public, _ledger.Now().Plus(TimeSpan.FromDays(10)));
        AsCpo(_ledger.State.Evses[s_evse].Published with { MeterKey = _meter.Hash });
        _cpoStore = Open("cpo");
        _emspStore = Open("emsp");
        Restart();
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _cpoStore.Dispose();
        _emspStore.Dispose();
        _ledger.Dispose();
        _station.Dispose();
        _meter.Dispose();
        _folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData(5_000, null)]
    [InlineData(4_000, null)]
    [InlineData(8_000, 1_000L)]
    public async Task The_eMSP_disputes_energy_that_the_meter_did_not_sign(
        long billedWh, long? admitted)
    {
        Cdr cdr = Bill(billedWh, _meter.Session(5_000));
        Assert.True(_emsp.Review(_ledger.State, cdr).IsPending);

        DisputeCdr? dispute = (await ReviewAsync(cdr)).Dispute;

        Assert.Equal(admitted, dispute?.Admitted.Amount);
        Assert.Equal(cdr.SignedData, _emsp.Store.Find(cdr.Session)!.Bundle!.Hash);
        if (dispute is not null)
        {
            Assert.Equal(Outcome.Applied, _ledger.Submit(dispute).Outcome);
            Assert.True(
                SignedValueEvidence.IsReasonOf(_ledger.State.Of(Tables.Disputes)[cdr.Session]));
        }
    }

    [Theory]
    [InlineData(5_000, CdrState.Accepted)]
    [InlineData(8_000, CdrState.Disputed)]
    public async Task The_eMSP_decides_about_a_CDR_only_when_it_has_the_values(
        long billedWh, CdrState state)
    {
        SessionId session = Bill(billedWh, _meter.Session(5_000)).Session;
        ClearingHandler clearing = new(_ledger.Desk, NullLogger.Instance, signed: _emsp);
        clearing.Start(_ledger.State);
        clearing.Work(Ct);
        Assert.Equal(CdrState.Issued, _ledger.State.Cdrs[session].State);

        await _emsp.WorkAsync(Ct);
        clearing.Work(Ct);
        clearing.Work(Ct);

        Assert.Equal(state, _ledger.State.Cdrs[session].State);
    }

    [Fact]
    public async Task A_changed_byte_is_disputed_in_full()
    {
        ImmutableArray<SignedValue> values = _meter.Session(5_000);
        string changed = values[1].Data.Replace("75000", "78000", StringComparison.Ordinal);
        Cdr cdr = Bill(8_000, [values[0], values[1] with { Data = changed }]);

        Assert.Equal(0, (await ReviewAsync(cdr)).Dispute?.Admitted.Amount);
        Assert.Equal(SignedStatus.Invalid, _cpo.Store.Find(cdr.Session)!.Verdict.Status);
    }

    [Fact]
    public async Task The_same_values_prove_only_one_session()
    {
        ImmutableArray<SignedValue> values = _meter.Session(5_000);
        Cdr first = Bill(5_000, values);
        Cdr second = Bill(5_000, values);

        Assert.NotEqual(first.SignedData, second.SignedData);
        Assert.Equal(default, await ReviewAsync(first));
        Assert.Equal(0, (await ReviewAsync(second)).Dispute?.Admitted.Amount);
    }

    [Fact]
    public async Task Values_that_do_not_have_the_CDRs_hash_are_not_accepted()
    {
        Cdr cdr = Bill(5_000, _meter.Session(5_000)) with { SignedData = Digest.Of([1]) };

        Assert.NotNull((await ReviewAsync(cdr)).Dispute);
        Assert.Equal(SignedStatus.Missing, _emsp.Store.Find(cdr.Session)!.Verdict.Status);
    }

    [Fact]
    public async Task Values_arrive_after_an_outage_and_a_restart_with_the_same_hash()
    {
        ImmutableArray<SignedValue> values = _meter.Session(5_000);
        Cdr cdr = Bill(5_000, values);
        _link.IsDown = true;
        Assert.True((await ReviewAsync(cdr)).IsPending);

        Restart();
        Assert.True((await ReviewAsync(cdr)).IsPending);
        _link.IsDown = false;

        Assert.Equal(default, await ReviewAsync(cdr));
        Assert.Equal(SignedStatus.Verified, _emsp.Store.Find(cdr.Session)!.Verdict.Status);
        Assert.Equal(cdr.SignedData, _cpo.Keep(cdr.Session, s_emsp, s_evse, 5_000, values));
    }

    [Fact]
    public async Task Values_that_never_arrive_are_disputed_after_the_eMSP_has_tried()
    {
        Cdr cdr = Bill(5_000, _meter.Session(5_000));
        _link.IsDown = true;
        await ReviewAsync(cdr);
        _wall.Advance(TimeSpan.FromHours(1));
        Assert.True((await ReviewAsync(cdr)).IsPending);

        _wall.Advance(SignedValueLimits.DeliveryMax);
        Restart();
        Assert.True((await ReviewAsync(cdr)).IsPending);
        _wall.Advance(SignedValueLimits.TryingMin);

        Assert.Equal(0, (await ReviewAsync(cdr)).Dispute?.Admitted.Amount);
    }

    [Fact]
    public async Task Values_that_are_not_UTF8_count_as_no_response()
    {
        Cdr cdr = Bill(5_000, [new("OCMF", new string('~', 3 * DeviceLimits.SignedValueMax))]);
        _link.Alter = reply => [.. reply.Select(each => each == '~' ? byte.MaxValue : each)];

        Assert.True((await ReviewAsync(cdr)).IsPending);
    }

    [Fact]
    public void An_end_below_the_start_is_kept_as_no_energy()
    {
        SessionId session = new(new LegId(new TripId(Digest.Of([1])), 1), 1);

        _cpo.Keep(session, s_emsp, s_evse, -1, _meter.Session(5_000));

        Assert.Equal(0, _cpo.Store.Find(session)!.EnergyWh);
    }

    [Fact]
    public async Task Another_member_does_not_get_the_values()
    {
        Cdr cdr = Bill(5_000, _meter.Session(5_000));
        _link.Caller = CompanyId.Parse("br-ccc");

        FetchSignedResult? result = await _link.CallAsync(
            s_cpo, FetchSignedCall.Call, new(cdr.Session), TimeSpan.Zero, Ct);

        Assert.Null(result!.Bundle);
    }

    [Fact]
    public async Task A_stored_key_serves_a_station_that_sends_none()
    {
        ImmutableArray<SignedValue> values =
            [.. _meter.Session(5_000).Select(each => each with { PublicKey = null })];
        Assert.Equal(SignedStatus.Unverified, _cpo.Check(s_evse, 5_000, values).Status);

        _cpo.Store.AddKey(MeterKey.Load(_meter.KeyText));
        Cdr cdr = Bill(5_000, values);
        await ReviewAsync(cdr);

        Assert.Equal(SignedStatus.Verified, _emsp.Store.Find(cdr.Session)!.Verdict.Status);
    }

    [Fact]
    public async Task Values_are_deleted_after_the_retention_time()
    {
        Cdr cdr = Bill(5_000, _meter.Session(5_000));
        _wall.Advance(SignedValueLimits.Retention);
        await _cpo.WorkAsync(Ct);
        Assert.NotNull(_cpo.Store.Find(cdr.Session));

        _wall.Advance(TimeSpan.FromSeconds(1));
        await _cpo.WorkAsync(Ct);
        Assert.Null(_cpo.Store.Find(cdr.Session));
    }

    private NodeStore Open(string name) =>
        NodeStore.Open(_folder.CreateSubdirectory(name).FullName, SignedValueStore.Extension);

    /// <summary>The CPO's service is created last, so that it handles the link's calls.</summary>
    private void Restart()
    {
        _emsp = new(new(_emspStore), _ledger.Desk, _link, _wall, NullLogger.Instance);
        _cpo = new(
            new(_cpoStore), _ledger.Desk with { Self = s_cpo }, _link, _wall, NullLogger.Instance);
    }

    private async Task<SignedReview> ReviewAsync(Cdr cdr)
    {
        _emsp.Review(_ledger.State, cdr);
        await _emsp.WorkAsync(Ct);
        return _emsp.Review(_ledger.State, cdr);
    }

    /// <summary>Reserves the EVSE, charges for half an hour and returns the CDR.</summary>
    private Cdr Bill(long energyWh, ImmutableArray<SignedValue> values)
    {
        Timestamp from = _ledger.Now().Plus(TimeSpan.FromHours(1));
        Timestamp until = from.Plus(TimeSpan.FromMinutes(30));
        byte[] secret = Digest.Of([8]).ToArray();
        LegRequest request = new(
            s_evse, new TimeWindow(from, until), 20_000, _ledger.State.TariffHashes.Values.Single(),
            new Money(4_000, Currency.Brl), LegRequest.HashSecret(secret));
        Submission held = _ledger.Submit(new ProposeTrip(
            Digest.Of([(byte)_ledger.State.Height]), PriorityClass.Normal, 60_000, [request]));
        LegId leg = new(new TripId(held.Id.Digest), 1);
        AsCpo(new AnswerLeg(leg, null));

        _wall.SetUtcNow(from.ToDateTimeOffset());
        SessionStart start = new(new SessionId(leg, 1), s_evse, secret, from, 0);
        AsCpo(new StartSession(start, _station.Sign(start.SignedMessage(_ledger.State.Network))));

        _wall.SetUtcNow(until.ToDateTimeOffset());
        SessionEnd end = new(start.Session, 1, until, energyWh, EndReason.Driver);
        AsCpo(new EndSession(
            end, _station.Sign(end.SignedMessage(_ledger.State.Network)),
            _cpo.Keep(start.Session, s_emsp, s_evse, energyWh, values)));
        return _ledger.State.Cdrs[start.Session];
    }

    private void AsCpo(Body body) =>
        Assert.Equal(Outcome.Applied, _ledger.Submit(s_cpo, body).Outcome);

    /// <summary>Passes calls through their codecs to the last handler.</summary>
    private sealed class Link : IPeerCalls
    {
        private object? _handler;

        public bool IsDown { get; set; }

        public Func<byte[], byte[]> Alter { get; set; } = reply => reply;

        public CompanyId Caller { get; set; } = s_emsp;

        public void Handle<TRequest, TReply>(
            PeerCall<TRequest, TReply> call,
            Func<CompanyId, TRequest, CancellationToken, Task<TReply>> handler)
            where TRequest : class
            where TReply : class => _handler = handler;

        public async Task<TReply?> CallAsync<TRequest, TReply>(
            CompanyId to, PeerCall<TRequest, TReply> call, TRequest request, TimeSpan timeout,
            CancellationToken ct)
            where TRequest : class
            where TReply : class
        {
            var handler = (Func<CompanyId, TRequest, CancellationToken, Task<TReply>>)_handler!;
            if (IsDown || to != s_cpo)
            {
                return null;
            }

            byte[] sent = call.Reply.Encode(
                await handler(Caller, call.Request.Decode(call.Request.Encode(request)), ct));
            return call.Reply.TryDecode(Alter(sent), out TReply? reply, out _) ? reply : null;
        }
    }
}
