namespace Tomada.Node.Roaming.Cards;

/// <summary>The columns of a file of drivers or of cards. Each row has at most one card.</summary>
internal static class DriverColumns
{
    public static SheetColumn Id { get; } = new(
        "Driver ID", "ID do motorista", "customerid customernumber codigodocliente matricula",
        AmongCards: "driver holder car motorista");

    public static SheetColumn Name { get; } = new(
        "Name", "Nome", "driver drivername fullname customer motorista nomecompleto cliente");

    public static SheetColumn Plan { get; } = new("Plan", "Plano", "retailplan");

    public static SheetColumn Card { get; } = new(
        "Card ID", "ID do cartão", "card uid carduid rfid rfiduid idtag idtoken tag tagid cartao",
        IsSecret: true, AmongCards: "id token");

    public static SheetColumn Label { get; } = new(
        "Card label", "Etiqueta do cartão",
        "label visualnumber visualid printednumber etiqueta rotulo");

    public static SheetColumn Type { get; } = new(
        "Card type", "Tipo de cartão", "tokentype", AmongCards: "type tipo");

    public static SheetColumn Whitelist { get; } = new("Whitelist", "Whitelist");

    public static SheetColumn Expires { get; } = new(
        "Expires", "Validade", "expiry expiresat expirydate expirationdate validuntil");

    public static SheetColumn Blocked { get; } = new("Blocked", "Bloqueado");

    public static SheetColumn Valid { get; } = new("Active", "Ativo", "valid enabled valido");

    public static SheetColumn Status { get; } = new(
        "Status", "Situação", "cardstatus", AmongCards: "state");

    public static SheetColumn[] OfCards { get; } =
        [Id, Card, Label, Type, Whitelist, Expires, Blocked, Valid, Status];

    public static SheetColumn[] All { get; } = [Name, Plan, .. OfCards];
}
