using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Peers;

namespace Tomada.Node.Control.Staff;

/// <summary>Creates and owns the parts that authenticate callers and record changes.</summary>
internal sealed class StaffServices : IAsyncDisposable
{
    private readonly Started<PeerNetwork>? _peers;

    public StaffServices(
        string dataDirectory, NodeConfig? node, TimeProvider wall, ILogger logger,
        Started<PeerNetwork>? peers = null)
    {
        _peers = peers;
        StaffConfig? config = node?.Staff;
        PublicPage = node?.Page is { } page ? new Uri(page.ToString()) : null;
        Wall = wall;
        Logger = logger;
        Site = new StaffSite(config);
        Database = new StaffDatabase(dataDirectory, logger);
        Audit = new AuditLog(Database, wall, logger);
        SignIns = new SignIns(Database, Audit, wall);
        Accounts = new StaffAccounts(Database, wall);
        Tokens = new ApiTokens(Database, wall);
        ExplorerTokens = new ExplorerTokens(dataDirectory, this);
        Passkeys = new Passkeys(Database, Accounts, SignIns, wall);
        Oidc = config?.Oidc is { } oidc
            ? new OidcSignIn(
                new OidcProvider(oidc, $"{config.Url}{StaffSite.Page}"), Database, Accounts,
                SignIns, wall)
            : null;
    }

    /// <summary>The explorer's URL behind the reverse proxy; null if there is none.</summary>
    public Uri? PublicPage { get; }

    public TimeProvider Wall { get; }

    public ILogger Logger { get; }

    public StaffSite Site { get; }

    public StaffDatabase Database { get; }

    public AuditLog Audit { get; }

    public SignIns SignIns { get; }

    public StaffAccounts Accounts { get; }

    public ApiTokens Tokens { get; }

    public ExplorerTokens ExplorerTokens { get; }

    public Passkeys Passkeys { get; }

    /// <summary>Null if no provider is configured.</summary>
    public OidcSignIn? Oidc { get; }

    /// <summary>Returns false on a stale copy, whose credentials may have been revoked.</summary>
    public Task<bool> IsCurrentAsync() =>
        _peers?.Current?.Fence.IsCurrentAsync() ?? Task.FromResult(true);

    public ValueTask DisposeAsync()
    {
        Oidc?.Provider.Dispose();
        return Database.DisposeAsync();
    }
}
