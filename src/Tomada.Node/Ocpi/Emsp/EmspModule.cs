using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Roaming.Cards;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Lets the cards and the app of an eMSP backend charge at every member.</summary>
internal sealed class EmspModule : OcpiModule, IDisposable
{
    private readonly OcpiContext _context;
    private readonly BackendTokens _tokens;

    public EmspModule(OcpiContext context)
    {
        _context = context;
        _tokens = new BackendTokens(context);
        _ = new TokenPulls(context, _tokens);
        Commands = new BackendCommands(context);
    }

    public BackendCommands Commands { get; }

    public override Task RemoveAsync(OcpiPartner partner, CancellationToken ct) =>
        CardDatabase.RunLongAsync(() =>
        {
            _context.Parts.Cards.Backend.Erase(partner.Name);
            return true;
        });

    public void Dispose() => _tokens.Dispose();
}
