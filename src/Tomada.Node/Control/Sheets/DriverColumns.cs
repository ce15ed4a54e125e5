namespace Tomada.Node.Control.Sheets;

/// <summary>The columns of a spreadsheet of drivers. Each row has at most one card.</summary>
internal static class DriverColumns
{
    public static SheetColumn Id { get; } = new(
        "Driver ID", "ID do motorista", "customerid customernumber codigodocliente matricula");

    public static SheetColumn Name { get; } = new(
        "Name", "Nome", "driver drivername fullname customer motorista nomecompleto cliente");

    public static SheetColumn Plan { get; } = new("Plan", "Plano", "retailplan");

    public static SheetColumn Card { get; } = new(
        "Card ID", "ID do cartão", "card uid carduid rfid idtag tag cartao", IsSecret: true);

    public static SheetColumn Label { get; } = new(
        "Card label", "Etiqueta do cartão", "label visualnumber printednumber etiqueta rotulo");

    public static SheetColumn Expires { get; } = new(
        "Expires", "Validade", "expiry expiresat expirydate expirationdate validuntil");

    public static SheetColumn Blocked { get; } = new("Blocked", "Bloqueado");

    public static SheetColumn Valid { get; } = new("Active", "Ativo", "valid enabled valido");

    public static SheetColumn Status { get; } = new("Status", "Situação", "cardstatus");

    public static SheetColumn[] All { get; } =
    [
        Id, Name, Plan, Card, Label, Expires, Blocked, Valid, Status,
    ];
}
