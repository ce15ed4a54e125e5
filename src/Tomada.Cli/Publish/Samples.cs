using System.Diagnostics;
using System.Text;
using System.Text.Json;
using Tomada.Demo.Cars;
using Tomada.Routing;

namespace Tomada.Cli.Publish;

/// <summary>
/// The files that <c>tomada company sample</c> prints. A test reads each of them.
/// </summary>
internal static class Samples
{
    private static readonly TimeSpan s_offered = TimeSpan.FromDays(20);

    /// <summary>What there is, in the order in which a new company needs it.</summary>
    public static IReadOnlyList<(string Name, string What)> Kinds { get; } =
    [
        ("site", "where chargers stand, for 'tomada company put-location'"),
        ("tariff", "what charging costs, for 'tomada company put-tariff'"),
        ("stations", "simulated chargers, for 'tomada station'"),
        ("evse", "one place to charge, for 'tomada company put-evse'"),
        ("offer", "that it can be reserved, for 'tomada company set-availability'"),
        ("car", "a driver's car, for 'tomada car'"),
    ];

    public static string Write(string kind, SampleValues values) => kind switch
    {
        "site" => Site(values),
        "tariff" => Tariff(values),
        "stations" => Stations(values),
        "evse" => Evse(values),
        "offer" => Offer(values),
        "car" => Car(values),
        _ => throw new UnreachableException(kind),
    } + "\n";

    private static string Site(SampleValues values) => $$"""
        // A site: where chargers stand. Change what is yours, then:
        //   tomada company put-location --data {{values.Data}} site.json
        // Publishing it again under the same id changes it.
        {
          "location": "{{values.Company}}/posto-1",  // your company and a name: a-z, 0-9 and '-'
          "name": "Posto da Praia",
          "address": "AL-101 km 12",
          "city": "Maceió",
          "latitudeE6": -9649000,          // degrees times a million: -9.649 is south
          "longitudeE6": -35709000,        // -35.709 is west
          "timeZone": "America/Maceio"     // as IANA names it; prices by the hour follow it

          // A site that closes says when it is open, in minutes of the day; without it, always:
          // , "hours": { "week": [{ "day": "MONDAY", "fromMinute": 480, "untilMinute": 1200 }],
          //              "opened": [], "closed": [] }
        }
        """;

    private static string Tariff(SampleValues values) => $$"""
        // A price list, as OCPI writes it. Change the prices, then:
        //   tomada company put-tariff --data {{values.Data}} tariff.json
        // Under the same id it replaces the old prices; whoever reserved before pays those.
        {
          "id": "dc",          // EVSEs name it {{values.Company}}/dc
          "currency": "BRL",   // three letters of ISO 4217
          "elements": [
            // The first that holds counts. By night, by the site's own clock:
            {
              "price_components": [{ "type": "ENERGY", "price": 1.20, "step_size": 1 }],
              "restrictions": { "start_time": "22:00", "end_time": "06:00" }
            },
            // Otherwise. ENERGY is for a kWh; TIME and PARKING_TIME are for an hour, FLAT is for a
            // session, and stand beside it in the same list.
            { "price_components": [{ "type": "ENERGY", "price": 2.09, "step_size": 1 }] }
          ]
        }
        """;

    private static string Stations(SampleValues values) => $$"""
        // Simulated chargers. Real ones that speak OCPP: 'tomada ocpp --help'. Each needs a secret:
        //   tomada company add-device --data {{values.Data}} station posto-1
        // Then run them:  tomada station --config stations.json
        {
          "company": "{{values.Company}}",
          "broker": "{{values.Broker}}",   // where your node listens for devices
          "cables": "cables",              // a folder that stations and cars of this machine share
          "stations": [
            {
              "id": "posto-1",             // as it was enrolled
              "secret": "{{values.Secret}}",
              "folder": "posto-1",         // its own: key, meters, sessions
              "evses": [{ "id": "{{values.Company}}/posto-1-1", "powerMaxW": 150000 }]
            }
          ]
        }
        """;

    private static string Evse(SampleValues values) => $$"""
        // An EVSE: one place where one car charges. Publish its site and its price list before.
        // Its station signs what flows; this shows the station's public key:
        //   tomada station key --config stations.json posto-1
        // Then:  tomada company put-evse --data {{values.Data}} evse.json
        {
          "evse": "{{values.Company}}/posto-1-1",
          "location": "{{values.Company}}/posto-1",
          "stationKey": "{{values.Key}}",
          "connectors": [
            // Plugs: IEC_62196_T2_COMBO (CCS), IEC_62196_T2 (Type 2) or CHADEMO,
            // with DC, AC_3_PHASE or AC_1_PHASE.
            {
              "number": 1,
              "standard": "IEC_62196_T2_COMBO",
              "powerType": "DC",
              "maxPowerW": 150000
            }
          ],
          "tariff": "{{values.Company}}/dc"
        }
        """;

    private static string Offer(SampleValues values) => $$"""
        // Offers an EVSE: from then on cars of all companies can reserve it. Say it again before it
        // ends, or take it back with INOPERATIVE.
        //   tomada company set-availability --data {{values.Data}} offer.json
        {
          "evse": "{{values.Company}}/posto-1-1",
          "availability": "AVAILABLE",
          "validUntil": "{{values.Now.Plus(s_offered)}}"   // 30 days ahead at most
        }
        """;

    private static string Car(SampleValues values) => $$"""
        // A simulated car. It needs a secret:
        //   tomada company add-device --data {{values.Data}} car car-1
        // Then drive it:  tomada car --config car.json
        {
          "company": "{{values.Company}}",
          "broker": "{{values.Broker}}",   // where your node listens for devices
          "id": "car-1",                   // as it was enrolled
          "secret": "{{values.Secret}}",
          "folder": "car-1",               // its own: battery, trips, receipts
          "cables": "cables",              // the same folder as in stations.json
          "startSocPermille": 900,         // 90 % at its first start
          // 'tomada cars' lists others, and 'tomada cars ID --out FILE' writes one:
          "vehicle": {{Indented(DemoData.Load().Car)}}
        }
        """;

    private static string Indented(VehicleModel car)
    {
        using JsonDocument json = JsonDocument.Parse(VehicleModel.Codec.EncodeJson(car));
        using MemoryStream text = new();
        using (Utf8JsonWriter writer = new(
            text, new JsonWriterOptions { Indented = true, NewLine = "\n" }))
        {
            json.WriteTo(writer);
        }

        return Encoding.UTF8.GetString(text.ToArray())
            .Replace("\n", "\n  ", StringComparison.Ordinal);
    }
}
