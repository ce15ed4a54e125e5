using Tomada.Primitives.Encoding;

namespace Tomada.Node.Configuration;

/// <summary>The PostgreSQL database that receives the ledger's history.</summary>
/// <param name="Url">The database, such as postgresql://tomada@db.example/reports. It accepts the
/// parameters sslmode, sslrootcert, channel_binding and host. Without sslmode, a server on another
/// machine must pass verify-full.</param>
/// <param name="PasswordFile">A file that contains only the password. A relative path starts in the
/// data directory. Default: the password in the URL, in PGPASSWORD or in ~/.pgpass.</param>
/// <param name="Schema">The schema for the tables. Default: tomada.</param>
public sealed record PostgresConfig(string Url, string? PasswordFile = null, string? Schema = null)
{
    private const int TextMax = 4000;

    public static Codec<PostgresConfig> Codec { get; } = RecordCodec<PostgresConfig>.Part()
        .Field(1, "url", x => x.Url, Codecs.Text(1, TextMax))
        .Optional(2, "passwordFile", x => x.PasswordFile, Codecs.Text(1, TextMax))
        .Optional(3, "schema", x => x.Schema, Codecs.Text(1, TextMax));

    /// <summary>Leaves out the URL, which can contain a password.</summary>
    public override string ToString() => nameof(PostgresConfig);
}
