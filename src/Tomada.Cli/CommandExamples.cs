using System.CommandLine;

namespace Tomada.Cli;

/// <summary>
/// An example for each command whose own text has none. A test holds them against the program.
/// </summary>
internal static class CommandExamples
{
    private static readonly string[] s_all =
    [
        "tomada demo --once",
        "tomada node --data aratu",
        "tomada network status --data aratu",
        "tomada network invite --data aratu",
        "tomada network join --data baoba INVITATION",
        "tomada network proposals --data aratu",
        "tomada network approve --data aratu br-ddd",
        "tomada network suspend --data aratu br-ccc --reason silent",
        "tomada network remove --data aratu br-ccc --reason 'silent for a week'",
        "tomada network replace --data aratu br-ccc --with br-ddd",
        "tomada network leave --data aratu",
        "tomada network rotate-key --data aratu voting",
        "tomada network abandon --data aratu",
        "tomada keys show --data aratu",
        "tomada keys rotate --data aratu voting",
        "tomada doctor --data aratu --chain",
        "tomada company put-location --data aratu site.json",
        "tomada company put-ocpi-tariff --data aratu tariff.json",
        "tomada company put-evse --data aratu evse.json",
        "tomada company set-availability --data aratu offer.json",
        "tomada company withdraw-evse --data aratu evse.json",
        "tomada company set-rules --data aratu rules.json",
        "tomada company close-period --data aratu period.json",
        "tomada company report-payment --data aratu payment.json",
        "tomada company confirm-payment --data aratu payment.json",
        "tomada company deny-payment --data aratu payment.json",
        "tomada company vote-payment --data aratu vote.json",
        "tomada company vote-write-off --data aratu vote.json",
        "tomada company set-credit-limit --data aratu limit.json",
        "tomada company dispute-cdr --data aratu dispute.json",
        "tomada company withdraw-dispute --data aratu session.json",
        "tomada company credit-cdr --data aratu session.json",
        "tomada company uphold-cdr --data aratu answer.json",
        "tomada company vote-dispute --data aratu vote.json",
        "tomada company add-device --data aratu station posto-1",
        "tomada device enrol --data aratu station/posto-1 --token",
        "tomada device revoke --data aratu station/posto-1",
        "tomada device erase --data aratu car/ana",
        "tomada device list --data aratu",
        "tomada device authority --data aratu",
        "tomada broker mosquitto-conf --data aratu",
        "tomada rebuild --data aratu --what index",
        "tomada station --config stations.json",
        "tomada ocpp key --data aratu ALP-0012",
        "tomada ocpp add --data aratu ALP-0012 --evse br-aaa/posto-1",
        "tomada ocpp list --data aratu",
        "tomada ocpp remove --data aratu ALP-0012",
        "tomada ocpp trace --data aratu ALP-0012",
        "tomada ocpp reset --data aratu ALP-0012",
        "tomada ocpp unlock --data aratu ALP-0012 --plug 2",
        "tomada cars byd-dolphin",
        "tomada trip timeline --data aratu TRIP",
        "tomada ocpp simulate --config aratu/ocpp/gateway.json",
        "tomada import osm nordeste.osm.pbf --out roads.graph",
        "tomada import ocpi feed.json --out ocpi --party br-aaa",
        "tomada import ocm poi.json --out stations --party br-aaa",
        "tomada audit mirror http://127.0.0.1:8080 --out mirror",
        "tomada audit fsck mirror",
        "tomada audit replay mirror",
        "tomada audit verify-receipt TRIP.tlog-proof --policy mirror/policy",
        "tomada audit verify-checkpoint mirror/checkpoint --policy mirror/policy",
        "tomada audit verify-state receipt.json --policy mirror/policy",
        "tomada audit compare mirror another-mirror",
        "tomada audit evidence evidence.json",
        "tomada audit verify-export transactions.csv --mirror mirror",
        "tomada audit explain 1234 --mirror mirror",
        "tomada audit follow TRIP --mirror mirror --out receipts",
    ];

    /// <summary>Adds each to its command's help.</summary>
    public static RootCommand AddTo(RootCommand program)
    {
        foreach (string example in s_all)
        {
            Command at = program;
            foreach (string word in example.Split(' ').Skip(1))
            {
                if (at.Subcommands.FirstOrDefault(each => each.Name == word) is not { } inner)
                {
                    break;
                }

                at = inner;
            }

            at.Description += $"\nExample: {example}";
        }

        return program;
    }
}
