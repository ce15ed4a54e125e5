using System.Text;
using System.Text.Json.Nodes;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Protocol.Versions;
using Tomada.Node.Ocpi.Sites;
using BackendTokenJson = Tomada.Node.Ocpi.Emsp.TokenJson;

namespace Tomada.Node.Ocpi.Tests.Versions;

/// <summary>The JSON in these tests has single quotes.</summary>
public class TranslationTests
{
    private const string Cdr211 =
        """
        {'id':'C1','start_date_time':'2027-01-05T10:00:00Z','stop_date_time':'2027-01-05T11:00:00Z',
        'auth_id':'K7','authorization_id':'R1','currency':'BRL','total_cost':20.5,'total_energy':9,
        'location':{'id':'L1','evses':[{'uid':'E1','connectors':[{'id':'2'}]}]}}
        """;

    private static readonly OcpiConnection s_230 =
        new("main", OcpiParty.Parse("BR-TOM"), []) { Version = OcpiVersion.V230 };

    private static readonly OcpiConnection s_211 = s_230 with
    {
        Version = OcpiVersion.V211,
        OnlyRole = OcpiRole.Emsp,
        Settings = s_230.Settings.Add("vat", "17.5"),
    };

    [Theory]
    [InlineData("Connector", "{'voltage':400,'amperage':32,'tariff_id':14}",
        "{'max_voltage':400,'max_amperage':32,'tariff_ids':['14']}")]
    [InlineData("Evse", "{'status':'CHARGING'}", "{'status':'CHARGING'}")]
    [InlineData("Location", "{'type':'PARKING_LOT','opening_times':{'regular_hours':[{}]}}",
        "{'parking_type':'PARKING_LOT',"
        + "'opening_times':{'regular_hours':[{}],'twentyfourseven':false}}")]
    [InlineData("Location", "{'energy_mix':{'environ_impact':[{'source':'NUCLEAR_WASTE'}]}}",
        "{'energy_mix':{'environ_impact':[{'category':'NUCLEAR_WASTE'}]}}")]
    [InlineData("Session", "{'total_cost':0.6,'end_datetime':'T'}",
        "{'total_cost':{'excl_vat':0.6},'end_date_time':'T'}")]
    [InlineData("Token", "{'valid':false}", "{'valid':false}")]
    [InlineData("ReserveNow", "{'token':{'auth_id':'K'},'reservation_id':5}",
        "{'token':{'contract_id':'K'},'reservation_id':5}")]
    public void A_patch_or_command_of_211_changes_only_what_it_names(
        string kind, string wire, string model) =>
        AssertJson(model, Read(s_211, Enum.Parse<ObjectKind>(kind), wire, isPatch: true));

    [Theory]
    [InlineData("Location",
        "{'party_id':'TOM','publish':true,'state':'BA','parking_type':'ALONG_MOTORWAY',"
        + "'facilities':['CAFE','TRAM_STOP'],'evses':[{'capabilities':['PED_TERMINAL']}],"
        + "'address':'Avenida Presidente Juscelino Kubitschek 1234567890'}",
        "{'type':'OTHER','postal_code':'#NA','facilities':['CAFE'],'evses':[{'capabilities':[]}],"
        + "'address':'Avenida Presidente Juscelino Kubitschek 12345'}")]
    [InlineData("Connector",
        "{'power_type':'DC','max_voltage':1000,'max_amperage':500,'max_electric_power':150000,"
        + "'tariff_ids':['T']}",
        "{'power_type':'DC','voltage':1000,'amperage':150,'tariff_id':'T'}")]
    [InlineData("StartSession",
        "{'token':{'party_id':'TOM','type':'AD_HOC_USER','contract_id':'K'},'connector_id':'1',"
        + "'authorization_reference':'R'}",
        "{'token':{'type':'OTHER','auth_id':'K'},'authorization_id':'R'}")]
    [InlineData("AuthorizationInfo", "{'allowed':'ALLOWED','token':{}}", "{'allowed':'ALLOWED'}")]
    [InlineData("CommandResponse", "{'result':'ACCEPTED','timeout':30}", "{'result':'ACCEPTED'}")]
    [InlineData("CommandResult", "{'result':'EVSE_OCCUPIED','message':[]}",
        "{'result':'REJECTED'}")]
    [InlineData("Tariff",
        "{'currency':'BRL','min_price':{'excl_vat':5.00},'elements':["
        + "{'price_components':[{'price':9}],'restrictions':{'reservation':'RESERVATION'}},"
        + "{'price_components':[{'price':2,'vat':17.0}]}]}",
        "{'currency':'BRL','elements':[{'price_components':[{'price':2}]}],'tariff_alt_text':[{"
        + "'language':'en','text':'Prices exclude up to 17% tax. A session costs at least 5 BRL "
        + "before tax. Other prices apply to reservations or depend on the current.'}]}")]
    [InlineData("Cdr",
        "{'currency':'BRL','total_cost':{'excl_vat':10.00,'incl_vat':11.70},'remark':'Fee.',"
        + "'cdr_token':{'uid':'U','contract_id':'K'},'auth_method':'COMMAND','end_date_time':'T',"
        + "'charging_periods':[{'tariff_id':'1','dimensions':[{'type':'RESERVATION_TIME'}]}],"
        + "'cdr_location':{'connector_id':'2'},'location':{'evses':[{'connectors':[{'id':'1'},"
        + "{'id':'2','standard':'GBT_DC','power_type':'DC'}]}]}}",
        "{'currency':'BRL','total_cost':10.00,'remark':'Total with taxes: 11.70 BRL. Fee.',"
        + "'auth_id':'K','auth_method':'AUTH_REQUEST','stop_date_time':'T',"
        + "'charging_periods':[{'dimensions':[{'type':'FLAT','volume':1}]}],"
        + "'location':{'type':'UNKNOWN','postal_code':'#NA','evses':[{'connectors':["
        + "{'id':'2','standard':'IEC_62196_T2_COMBO','power_type':'DC'}]}]}}")]
    public void An_object_is_written_in_211(string kind, string model, string wire) =>
        AssertJson(wire, Write(s_211, Enum.Parse<ObjectKind>(kind), model));

    [Theory]
    [InlineData("Session", "{'total_cost':{'excl_vat':10,'incl_vat':10}}",
        "{'total_cost':{'before_taxes':10}}")]
    [InlineData("Cdr",
        "{'total_cost':{'excl_vat':-10,'incl_vat':-11.7},'tariffs':[{'elements':[]}]}",
        "{'total_cost':{'before_taxes':-10,'taxes':[{'name':'VAT','amount':-1.7}]},"
        + "'tariffs':[{'elements':[],'tax_included':'N/A'}]}")]
    [InlineData("Tariff",
        "{'max_price':{'excl_vat':10,'incl_vat':11},"
        + "'elements':[{'price_components':[{'vat':10}]}]}",
        "{'max_price':{'before_taxes':10,'after_taxes':11},'tax_included':'NO',"
        + "'elements':[{'price_components':[{'vat':10}]}]}")]
    [InlineData("Tariff", "{'tax_included':'YES'}", "{'tax_included':'YES'}")]
    public void An_amount_is_written_in_230(string kind, string model, string wire) =>
        AssertJson(wire, Write(s_230, Enum.Parse<ObjectKind>(kind), model));

    [Fact]
    public void The_taxes_of_230_are_added_up_and_returned_as_they_came()
    {
        const string Wire =
            "{'total_cost':{'before_taxes':10,'taxes':[{'amount':0.5},{'amount':'0.9975'}]}}";
        JsonObject model = Read(s_230, ObjectKind.Cdr, Wire);

        Assert.Equal(11.4975m, model["total_cost"].Amount("incl_vat"));
        AssertJson(Wire, OcpiBodies.Write(s_230, ObjectKind.Cdr, model, isPatch: false));
    }

    [Fact]
    public void A_tariff_of_211_gets_the_tax_that_the_operator_named()
    {
        JsonObject tariff = Read(s_211, ObjectKind.Tariff,
            "{'currency':'BRL','elements':[{'price_components':["
            + "{'type':'ENERGY','price':2,'step_size':1}]}]}");

        OcpiTariff prices = BackendTariff.Of(s_211, tariff).Prices!;
        Assert.Equal(TaxIncluded.No, prices.TaxIncluded);
        Assert.Equal(175_000, prices.Elements[0].Components[0].VatMicros);
        Assert.All(["-1", "101", "1,5", "1.23456", ""],
            each => Assert.NotNull(Tariffs211.Vat.WhyInvalid(each)));
    }

    [Fact]
    public void A_CDR_of_211_names_its_card_by_contract_and_has_a_total_before_taxes()
    {
        ChargeFields cdr = ChargeFields.ReadCdr(new(Read(s_211, ObjectKind.Cdr, Cdr211)));

        Assert.Equal(("K7", "R1"), (cdr.Token.Contract, cdr.Token.Reference));
        Assert.Equal(("L1", "E1", "2"), (cdr.Location, cdr.Evse, cdr.Connector));
        Assert.Equal(TimeSpan.FromHours(1), cdr.End - cdr.Start);
        Assert.Equal(new BackendTotal("BRL", 20.5m, null), cdr.Total);
    }

    [Theory]
    [InlineData("'stop_date_time'", "'x'", "stop_date_time is missing")]
    [InlineData("'auth_id'", "'x'", "auth_id is missing")]
    [InlineData("'K7'", "[]", "auth_id must be a string")]
    [InlineData("20.5", "'much'", "total_cost must be a number, not 'much'")]
    [InlineData("20.5", "'04:A1:B2:C3'", "total_cost must be a number")]
    [InlineData("'location'", "'x'", "location is missing")]
    [InlineData("{'id':'L1',", "{", "location.id is missing")]
    [InlineData("'evses':[", "'evses':[{'uid':'E0'},",
        "location.evses must have exactly one EVSE, with a valid uid")]
    public void An_error_names_the_field_of_211(string part, string instead, string message) =>
        Assert.Equal(
            message, Reject(s_211, Cdr211.Replace(part, instead, StringComparison.Ordinal)));

    [Theory]
    [InlineData("{}", "total_cost.before_taxes is missing")]
    [InlineData("{'before_taxes':1,'taxes':[{}]}", "total_cost.taxes[].amount must be a number")]
    public void An_error_names_the_field_of_230(string cost, string message)
    {
        JsonObject cdr = Read(s_211, ObjectKind.Cdr, Cdr211);
        cdr["total_cost"] = Parse(cost);

        Assert.Equal(message, Reject(s_230, cdr.ToJsonString()));
    }

    [Fact]
    public void Values_of_any_type_pass_without_an_exception()
    {
        string[] fields =
        [
            "type", "evses", "connectors", "tariff_id", "tariff_ids", "elements", "energy_mix",
            "opening_times", "token", "auth_id", "total_cost", "location", "charging_periods",
            "tariffs", "min_price", "address",
        ];
        foreach ((OcpiConnection connection, ObjectKind kind, string value) in
            from connection in new[] { s_211, s_230 }
            from kind in Enum.GetValues<ObjectKind>().Except([ObjectKind.Credentials])
            from value in (string[])["1e99", "'x'", "[null,1,[]]", "{'taxes':[1]}", "[{'evses':1}]"]
            select (connection, kind, value))
        {
            string wire = $"{{{string.Join(',', fields.Select(each => $"'{each}':{value}"))}}}";
            Assert.Null(Record.Exception(
                () => OcpiBodies.Write(connection, kind, Read(connection, kind, wire), false)));
        }
    }

    [Fact]
    public void Calls_of_211_have_its_token_types_and_numeric_reservation_IDs()
    {
        OcpiTranslator translator = OcpiTranslator.For(OcpiVersion.V211);
        OcpiCall call = new(HttpMethod.Post, ModuleIds.Tokens, OcpiSide.Sender)
        {
            Query = [("type", "APP_USER")],
        };

        Assert.Equal(("type", "OTHER"), Assert.Single(translator.WriteCall(call).Query));
        Assert.Empty(translator.WriteCall(call with { Side = OcpiSide.Receiver }).Query);
        Assert.Equal((12, NumberOf("a")), (NumberOf("12"), NumberOf("a")));
        Assert.NotEqual(NumberOf("a"), NumberOf("b"));
        Assert.All(["a", "b", "-1", "99999999999"], id => Assert.True(NumberOf(id) >= 0));

        static int NumberOf(string id) => (int)Write(
            s_211, ObjectKind.ReserveNow, $"{{'reservation_id':'{id}'}}")["reservation_id"]!;
    }

    [Fact]
    public void A_location_for_211_has_no_connector_that_it_cannot_name()
    {
        JsonObject location = Parse(
            "{'evses':[{'connectors':[{'standard':'GBT_DC'}]},"
            + "{'connectors':[{'standard':'DOMESTIC_N'},{'standard':'CHADEMO'}]}]}");

        Locations211.RemoveUnnamedConnectors(location);

        AssertJson("{'evses':[{'connectors':[{'standard':'CHADEMO'}]}]}", location);
    }

    [Fact]
    public void A_token_of_230_keeps_the_type_EMAID_for_its_own_backend()
    {
        OcpiFields token = new(Parse(
            "{'country_code':'BR','party_id':'SIM','uid':'U','type':'EMAID','contract_id':'K',"
            + "'issuer':'I','valid':true,'whitelist':'NEVER',"
            + "'last_updated':'2027-01-05T10:00:00Z'}"));

        JsonObject stored = BackendTokenJson.Write(
            BackendTokenJson.Read("main", token, token.Time("last_updated")));

        Assert.True(JsonNode.DeepEquals(token.Json, stored), stored.ToJsonString());
    }

    [Fact]
    public void Version_211_is_offered_only_with_a_role_and_a_tax_and_never_by_a_hub()
    {
        OcpiConnection cpo = s_211 with { OnlyRole = OcpiRole.Cpo };

        Assert.Contains(OcpiVersion.V211, cpo.OfferedVersions);
        Assert.All(
            [
                cpo with { Settings = s_230.Settings }, cpo with { OnlyRole = null },
                cpo with { IsHub = true },
            ],
            each => Assert.Equal([OcpiVersion.V230, OcpiVersion.V221], [.. each.OfferedVersions]));
    }

    private static JsonObject Parse(string json) =>
        OcpiJson.Parse(Encoding.UTF8.GetBytes(json.Replace('\'', '"')))!.AsObject();

    private static JsonObject Read(
        OcpiConnection connection, ObjectKind kind, string wire, bool isPatch = false) =>
        OcpiTranslator.For(connection.Version).Read(connection, kind, Parse(wire), isPatch);

    private static JsonObject Write(OcpiConnection connection, ObjectKind kind, string model) =>
        OcpiBodies.Write(connection, kind, Parse(model), isPatch: false);

    private static string Reject(OcpiConnection connection, string cdr) => connection.Explain(
        ObjectKind.Cdr, Assert.Throws<OcpiFieldException>(
            () => ChargeFields.ReadCdr(new(Read(connection, ObjectKind.Cdr, cdr)))));

    private static void AssertJson(string expected, JsonObject actual) => Assert.True(
        JsonNode.DeepEquals(Parse(expected), OcpiJson.Parse(OcpiJson.ToBytes(actual))),
        actual.ToJsonString());
}
