using System.Text.Json.Serialization;
using Tomada.Charging;
using Tomada.Primitives;

namespace Tomada.Api.Control;

/// <summary>Asks what typical sessions cost under a rule of a plan or an agreement.</summary>
/// <param name="Rule">The rule. For an agreement, set its `cpo`.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record PriceSamplesRequest(PriceRule Rule);

/// <summary>Typical sessions under a price rule.</summary>
/// <param name="Tariff">The tariff of most EVSEs that the rule matches; null without any.</param>
/// <param name="TaxRateMicros">Its tax rate for energy in millionths, so 19% is 190000.</param>
/// <param name="Samples">The sessions, which start now.</param>
public sealed record PriceSamplesAnswer(
    string? Tariff, int TaxRateMicros, PriceSampleAnswer[] Samples);

/// <summary>One typical session. Its amounts include tax.</summary>
/// <param name="Minutes">Its duration.</param>
/// <param name="EnergyWh">The energy delivered.</param>
/// <param name="List">Its list price.</param>
/// <param name="Total">Its price under the rule.</param>
public sealed record PriceSampleAnswer(int Minutes, long EnergyWh, Money List, Money Total);
