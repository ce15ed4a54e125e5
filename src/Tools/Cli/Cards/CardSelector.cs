using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Cli.Cards;

/// <summary>The argument and the options that select cards.</summary>
internal sealed class CardSelector
{
    public const string IdHelp =
        "The ID that a reader reports. Case, spaces, colons and hyphens are ignored.";

    private readonly Argument<string?> _id =
        new("id") { Description = IdHelp, Arity = ArgumentArity.ZeroOrOne };

    private readonly Option<long?> _number =
        new("--number") { Description = "Select the card with this number in 'tomada card list'." };

    private readonly Option<string> _label =
        new("--label") { Description = "Select every card with this label." };

    private readonly Option<string> _driver =
        new("--driver") { Description = "Select every card of this car device." };

    public CardSelector(Command command)
    {
        command.Add(_id);
        command.Add(_number);
        command.Add(_label);
        command.Add(_driver);
    }

    /// <summary>Returns null if nothing is selected.</summary>
    public CardsRequest? Read(ParseResult parsed)
    {
        CardsRequest cards = new(
            parsed.GetValue(_id), parsed.GetValue(_number), parsed.GetValue(_label),
            parsed.GetValue(_driver));
        object?[] given = [cards.Id, cards.Number, cards.Label, cards.Driver];
        return given.Count(each => each is not null) switch
        {
            0 => null,
            1 => cards,
            _ => throw UserException.Usage(
                "Give only one of a card's ID, --number, --label and --driver."),
        };
    }
}
