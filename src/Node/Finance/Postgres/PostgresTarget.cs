using System.Net.Sockets;
using System.Security.Authentication;
using System.Text.RegularExpressions;
using Npgsql;
using Tomada.Common;
using Tomada.Node.Configuration;

namespace Tomada.Node.Postgres;

/// <summary>The database and schema of the settings. No message of it contains the password.
/// </summary>
internal sealed partial class PostgresTarget : IAsyncDisposable
{
    private const int UsualPort = 5432;
    private const string Example = "postgresql://tomada@db.example:5432/reports";

    private readonly NpgsqlDataSource _source;

    /// <exception cref="UserException">A setting is invalid.</exception>
    public PostgresTarget(PostgresConfig config, string dataDirectory)
    {
        Schema = config.Schema ?? "tomada";
        if (!SchemaName().IsMatch(Schema))
        {
            throw UserException.Configuration(
                $"The PostgreSQL schema '{Schema}' is not valid. Use up to 63 lowercase letters, "
                + "digits and underscores, starting with a letter.");
        }

        NpgsqlConnectionStringBuilder settings = Parse(config.Url);
        Name = $"{settings.Host}:{settings.Port}/{settings.Database} (schema {Schema})";
        NpgsqlSlimDataSourceBuilder builder = new(settings.ConnectionString);
        builder.EnableArrays().EnableTransportSecurity();
        if (config.PasswordFile is { } file)
        {
            if (settings.Password is not null)
            {
                throw UserException.Configuration(
                    "The PostgreSQL URL contains a password, and a password file is also set. "
                    + "Remove one of them.");
            }

            // Each connection reads the file again, so a new password needs no restart.
            string path = Path.GetFullPath(file, Path.GetFullPath(dataDirectory));
            builder.UsePasswordProvider(_ => ReadPassword(path), (_, _) => new(ReadPassword(path)));
        }

        _source = builder.Build();
    }

    public string Schema { get; }

    /// <summary>The server, database and schema, for messages.</summary>
    public string Name { get; }

    public ValueTask<NpgsqlConnection> OpenAsync(CancellationToken stop) =>
        _source.OpenConnectionAsync(stop);

    public ValueTask DisposeAsync() => _source.DisposeAsync();

    /// <summary>Turns a failure into a message that states the cause and what to do.</summary>
    public UserException Explain(Exception failure) => failure switch
    {
        UserException known => known,
        { InnerException: UserException known } => known,
        PostgresException { IsTransient: false } rejected => UserException.Configuration(
            $"PostgreSQL at {Name} returned an error: {rejected.MessageText.TrimEnd('.')}. "
            + Advice(rejected.SqlState)),
        { InnerException: AuthenticationException } => UserException.Configuration(
            $"The TLS handshake with PostgreSQL at {Name} failed. Check that the server's "
            + "certificate is valid for this host, and that sslrootcert contains its issuer."),
        // Npgsql has no error code for this case.
        NpgsqlException when failure.Message.Contains("No SSL enabled", StringComparison.Ordinal) =>
            UserException.Configuration(
                $"PostgreSQL at {Name} does not offer TLS. Turn on 'ssl' on the server. On a "
                + "private network, you can set sslmode=disable in the URL instead."),
        NpgsqlException or TimeoutException or IOException or SocketException =>
            UserException.Unreachable(
                $"Cannot use PostgreSQL at {Name}: {Cause(failure).TrimEnd('.')}. Check that the "
                + "server is running, and that the URL and the password are correct."),
        _ => UserException.Failed(
            $"Cannot write to PostgreSQL at {Name}: {failure.Message.TrimEnd('.')}."),
    };

    private static string Cause(Exception failure) =>
        (failure as PostgresException)?.MessageText ?? failure.GetBaseException().Message;

    private static string Advice(string sqlState) => sqlState switch
    {
        PostgresErrorCodes.InvalidPassword => "Check the user and the password.",
        PostgresErrorCodes.InvalidAuthorizationSpecification => "Check the user and pg_hba.conf.",
        PostgresErrorCodes.InvalidCatalogName => "Create the database, or correct the URL.",
        PostgresErrorCodes.InsufficientPrivilege =>
            "Make the user the owner of the database or of the schema.",
        PostgresErrorCodes.ReadOnlySqlTransaction => "Use the address of the primary server.",
        PostgresErrorCodes.DuplicateTable => "Choose a schema that only Tomada uses.",
        _ => $"See the server's log for error {sqlState}.",
    };

    private static string ReadPassword(string path)
    {
        try
        {
            return File.ReadAllText(path).TrimEnd('\r', '\n');
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration(
                $"The PostgreSQL password file {path} cannot be read: {failed.Message}");
        }
    }

    /// <summary>Converts a URL in the format of libpq.</summary>
    internal static NpgsqlConnectionStringBuilder Parse(string text)
    {
        if (!Uri.TryCreate(text, UriKind.Absolute, out Uri? url)
            || url is not { Scheme: "postgresql" or "postgres", Host.Length: > 0, Fragment: "" }
            || url.Port == 0
            || url.AbsolutePath.Length < 2
            // After an unescaped slash or question mark, the rest of a password would be logged.
            || url.PathAndQuery.Contains('@', StringComparison.Ordinal))
        {
            throw UserException.Configuration(
                $"The PostgreSQL URL is not valid. Use the form {Example}, and percent-encode "
                + "special characters.");
        }

        string[] user = Array.ConvertAll(url.UserInfo.Split(':', 2), Uri.UnescapeDataString);
        NpgsqlConnectionStringBuilder settings = new()
        {
            Host = url.IdnHost,
            Port = url.Port > 0 ? url.Port : UsualPort,
            Database = Uri.UnescapeDataString(url.AbsolutePath[1..]),
            Username = user[0].Length > 0 ? user[0] : null,
            Password = user.ElementAtOrDefault(1),
            ApplicationName = "tomada",
            MaxPoolSize = 1,
            GssEncryptionMode = GssEncryptionMode.Disable,
            Timeout = (int)PostgresLimits.ConnectTimeout.TotalSeconds,
            CommandTimeout = (int)PostgresLimits.StatementTimeout.TotalSeconds,
        };
        string[][] parameters = Array.ConvertAll(
            url.Query.TrimStart('?').Split('&', StringSplitOptions.RemoveEmptyEntries),
            each => Array.ConvertAll(each.Split('=', 2), Uri.UnescapeDataString));
        Array.ForEach(parameters, each => Apply(settings, each));

        // libpq's default would send the password to anyone who can intercept the connection.
        bool hasMode = parameters.Any(each => each[0] == "sslmode");
        if (!hasMode && !settings.Host!.Split(',').All(IsLocal))
        {
            settings.SslMode = SslMode.VerifyFull;
        }

        VerifyAsLibpq(settings, hasMode);
        return settings;
    }

    /// <summary>A host that begins with a slash or an at sign is a Unix socket.</summary>
    private static bool IsLocal(string host) =>
        host is ['/' or '@', ..] || HostPort.IsLoopback(host);

    /// <summary>Npgsql ignores a root certificate in the mode require, and trusts the system's
    /// authorities without one. libpq does neither.</summary>
    private static void VerifyAsLibpq(NpgsqlConnectionStringBuilder settings, bool hasMode)
    {
        string usual = Path.Combine(
            Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".postgresql",
            "root.crt");
        string? root = settings.RootCertificate
            ?? Environment.GetEnvironmentVariable("PGSSLROOTCERT")
            ?? (File.Exists(usual) ? usual : null);
        if (root == "system" && hasMode && settings.SslMode != SslMode.VerifyFull)
        {
            throw UserException.Configuration(
                "The PostgreSQL URL has sslrootcert=system, which needs sslmode=verify-full.");
        }

        if (root is null && settings.SslMode == SslMode.VerifyCA)
        {
            throw UserException.Configuration(
                "The PostgreSQL URL has sslmode=verify-ca without sslrootcert, so any public "
                + "certificate would pass. Add sslrootcert, or use verify-full.");
        }

        (settings.SslMode, settings.RootCertificate) = (root, settings.SslMode) switch
        {
            ("system", _) => (SslMode.VerifyFull, null),
            (not null, SslMode.Require) => (SslMode.VerifyCA, root),
            var (_, mode) => (mode, root),
        };
    }

    private static void Apply(NpgsqlConnectionStringBuilder settings, string[] parameter)
    {
        switch (parameter)
        {
            case ["host", { Length: > 0 } host]:
                settings.Host = host;
                break;
            case ["sslrootcert", var file]:
                settings.RootCertificate = file;
                break;
            case ["sslmode", var mode]:
                settings.SslMode = mode switch
                {
                    "disable" => SslMode.Disable,
                    "prefer" => SslMode.Prefer,
                    "require" => SslMode.Require,
                    "verify-ca" => SslMode.VerifyCA,
                    "verify-full" => SslMode.VerifyFull,
                    _ => throw UserException.Configuration(
                        $"The PostgreSQL URL has sslmode={mode}. Use disable, prefer, require, "
                        + "verify-ca or verify-full."),
                };
                break;
            case ["channel_binding", "disable" or "prefer" or "require"]:
                settings.ChannelBinding = Enum.Parse<ChannelBinding>(parameter[1], true);
                break;
            default:
                throw UserException.Configuration(
                    $"The PostgreSQL URL has the unsupported parameter '{parameter[0]}'. Use only "
                    + "sslmode, sslrootcert, channel_binding and host, each with a valid value.");
        }
    }

    [GeneratedRegex(@"^[a-z][a-z0-9_]{0,62}\z")]
    private static partial Regex SchemaName();
}
