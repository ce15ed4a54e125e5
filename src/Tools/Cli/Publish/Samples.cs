using System.Diagnostics;
using System.Text;
using System.Text.Json;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Routing;

namespace Tomada.Cli.Publish;

/// <summary>
/// The files that <c>tomada company sample</c> prints. A test reads each of them.
/// </summary>
internal static class Samples
{
    private static readonly TimeSpan s_offered = TimeSpan.FromDays(20);

    /// <summary>The kinds, in the order in which a new company needs them.</summary>
    public static IReadOnlyList<(string Name, string What)> Kinds { get; } =
    [
        ("location", "a place with charging stations, for 'tomada company put-location'"),
        ("tariff", "your prices, for 'tomada company put-tariff'"),
        ("stations", "simulated charging stations, for 'tomada station'"),
        ("evse", "a charging point for one car, for 'tomada company put-evse'"),
        ("offer", "an EVSE's availability, for 'tomada company set-availability'"),
        ("car", "a simulated car, for 'tomada car'"),
    ];

    public static string Write(string kind, SampleValues values) => kind switch
    {
        "location" or "site" => Site(values),
        "tariff" => Tariff(values),
        "stations" => Stations(values),
        "evse" => Evse(values),
        "offer" => Offer(values),
        "car" => Car(values),
        _ => throw new UnreachableException(kind),
    } + "\n";

    private static string Site(SampleValues values) => $$"""
        // A location: a place with charging stations. Edit the values, then run:
        //   tomada company put-location --data {{values.Data}} location.json
        // Publishing with an existing ID updates that location.
        {
          "location": "{{values.Company}}/posto-1",  // your company and a name: a-z, 0-9 and '-'
          "name": "Posto da Praia",
          "address": "AL-101 km 12",
          "city": "Maceió",
          "latitudeE6": -9660000,          // degrees times a million: -9.66 is south
          "longitudeE6": -35730000,        // -35.73 is west
          "timeZone": "America/Maceio"     // IANA name, for opening hours and time-based prices

          // Optional opening hours, in minutes after midnight. Default: always open.
          // , "hours": { "week": [{ "day": "MONDAY", "fromMinute": 480, "untilMinute": 1200 }],
          //              "opened": [], "closed": [] }
        }
        """;

    private static string Tariff(SampleValues values) => $$"""
        // A tariff in OCPI format. Edit the prices, then run:
        //   tomada company put-tariff --data {{values.Data}} tariff.json --tax PERCENT
        // An existing ID updates that tariff. Existing reservations keep the old prices.
        {
          "id": "dc",          // EVSEs refer to it as {{values.Company}}/dc
          "currency": "BRL",   // ISO 4217 code
          "tax_included": "YES",   // NO adds the tax to the prices below
          "elements": [
            // The first matching element applies. At night, in the location's time zone:
            {
              "price_components": [{ "type": "ENERGY", "price": 1.20, "step_size": 1 }],
              "restrictions": { "start_time": "22:00", "end_time": "06:00" }
            },
            // At all other times. ENERGY is per kWh. You can add components for TIME and
            // PARKING_TIME (per hour) and FLAT (per session).
            { "price_components": [{ "type": "ENERGY", "price": 2.09, "step_size": 1 }] }
          ]
        }
        """;

    private static string Stations(SampleValues values) => $$"""
        // Simulated charging stations. For real ones, see 'tomada ocpp --help'.
        // Each needs a secret:
        //   tomada company add-device --data {{values.Data}} station posto-1
        // Then run them:  tomada station --config stations.json
        {
          "company": "{{values.Company}}",
          "broker": "{{values.Broker}}",   // where your node listens for devices
          "cables": "cables",              // a folder that stations and cars of this machine share
          "autoPlug": false,               // true simulates a car after each remote start
          "stations": [
            {
              "id": "posto-1",             // the ID that you gave to add-device
              "secret": "{{values.Secret}}",
              "folder": "posto-1",         // stores its key, meters and sessions
              "evses": [{ "id": "{{values.Company}}/posto-1-1", "powerMaxW": 150000 }]
            }
          ]
        }
        """;

    private static string Evse(SampleValues values) => $$"""
        // An EVSE: a charging point for one car. Publish its location and tariff first.
        // Its charging station signs the meter values. To get the station's public key, run:
        //   tomada station key --config stations.json posto-1
        // Then:  tomada company put-evse --data {{values.Data}} evse.json
        {
          "evse": "{{values.Company}}/posto-1-1",
          "location": "{{values.Company}}/posto-1",
          "stationKey": "{{values.Key}}",
          "connectors": [
            // Any OCPI connector type, such as IEC_62196_T2_COMBO (CCS2), IEC_62196_T2 (Type 2),
            // CHADEMO, GBT_DC or SAE_J3400 (NACS), with DC, AC_3_PHASE or AC_1_PHASE.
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
        // Offers an EVSE, so that drivers of all companies can reserve it. The node renews an offer
        // of more than 20 days. End it with INOPERATIVE.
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
          "id": "car-1",                   // the ID that you gave to add-device
          "secret": "{{values.Secret}}",
          "folder": "car-1",               // stores its battery level, trips and receipts
          "cables": "cables",              // the same folder as in stations.json
          "startSocPermille": 900,         // 90 % at its first start
          // 'tomada cars' lists others, and 'tomada cars ID --out FILE' writes one:
          "vehicle": {{Indented(DemoData.Load().Car)}}
        }
        """;

    private static string Indented(VehicleModel car) => Encoding.UTF8.GetString(JsonBytes.Of(
        JsonElement.Parse(VehicleModel.Codec.EncodeJson(car)).WriteTo,
        new JsonWriterOptions { Indented = true, NewLine = "\n" }))
        .Replace("\n", "\n  ", StringComparison.Ordinal);
}
