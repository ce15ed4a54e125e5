using Tomada.Node.Roaming.Cards;

namespace Tomada.Node.Control.Sheets;

/// <summary>The columns of a spreadsheet of stations. Each row is one connector.</summary>
internal static class StationColumns
{
    public static SheetColumn Station { get; } = new(
        "Station", "Estação", "stationid charger chargepointid chargeboxid ocppid carregador");

    public static SheetColumn Number { get; } = new(
        "Connector", "Conector", "connectorid connectornumber numerodoconector");

    public static SheetColumn Plug { get; } = new(
        "Plug", "Plugue", "plugtype connectortype standard tipodeconector");

    public static SheetColumn Power { get; } = new(
        "Power (kW)", "Potência (kW)", "power kw maxpower maxpowerkw potencia");

    public static SheetColumn Current { get; } = new("Current", "Corrente", "powertype");

    public static SheetColumn Tariff { get; } = new("Tariff", "Tarifa", "tariffid");

    public static SheetColumn Location { get; } = new(
        "Location", "Local", "locationname site sitename nomedolocal");

    public static SheetColumn Address { get; } = new("Address", "Endereço", "street streetaddress");

    public static SheetColumn City { get; } = new("City", "Cidade", "town municipio");

    public static SheetColumn Latitude { get; } = new("Latitude", "Latitude", "lat");

    public static SheetColumn Longitude { get; } = new("Longitude", "Longitude", "lon lng long");

    public static SheetColumn Zone { get; } = new("Time zone", "Fuso horário", "fuso");

    public static SheetColumn Label { get; } = new("Label", "Etiqueta", "printednumber rotulo");

    public static SheetColumn Evse { get; } = new("EVSE", "EVSE", "evseid");

    public static SheetColumn Password { get; } = new(
        "Password", "Senha", "authorizationkey", IsSecret: true);

    public static SheetColumn Postcode { get; } = new(
        "Postcode", "CEP", "postalcode zip zipcode codigopostal");

    public static SheetColumn Owner { get; } = new(
        "Site owner", "Proprietário do local", "owner proprietario");

    public static SheetColumn OfficialId { get; } = new(
        "Official EVSE ID", "ID oficial do EVSE", "officialid idoficial emi3 emi3id");

    public static SheetColumn[] All { get; } =
    [
        Station, Number, Plug, Power, Current, Tariff, Location, Address, City, Latitude, Longitude,
        Zone, Label, Evse, Password, Postcode, Owner, OfficialId,
    ];
}
