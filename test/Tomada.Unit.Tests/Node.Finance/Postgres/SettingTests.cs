using Npgsql;
using Tomada.Common;
using Tomada.Node.Postgres;

namespace Tomada.Node.Finance.Tests.Postgres;

/// <summary>Settings that are rejected before any server is contacted.</summary>
public sealed class SettingTests
{
    [Theory]
    [InlineData("Host=127.0.0.1;Password=secret", null, "URL is not valid")]
    [InlineData("mysql://u:secret@127.0.0.1/db", null, "URL is not valid")]
    [InlineData("postgresql://u:secret@127.0.0.1", null, "URL is not valid")]
    [InlineData("postgresql://u:12/secret@127.0.0.1/db", null, "URL is not valid")]
    [InlineData("postgresql://u@127.0.0.1/db?password=secret", null, "parameter 'password'")]
    [InlineData("postgresql://u:secret@127.0.0.1/db?sslmode=on", null, "sslmode=on")]
    [InlineData("postgresql://h/db?sslmode=require&sslrootcert=system", null, "verify-full")]
    [InlineData("postgresql://u:secret@127.0.0.1/db", "a\"; DROP", "lowercase letters")]
    public void Invalid_settings_are_explained_without_the_password(
        string url, string? schema, string message)
    {
        UserException error =
            Assert.Throws<UserException>(() => new PostgresTarget(new(url, null, schema), "."));
        Assert.Equal(ExitCodes.Configuration, error.ExitCode);
        Assert.Contains(message, error.Message);
        Assert.DoesNotContain("secret", error.Message);
    }

    [Theory]
    [InlineData("sslmode=require&sslrootcert=ca.pem", SslMode.VerifyCA, "ca.pem")]
    [InlineData("sslrootcert=ca.pem&sslmode=verify-full", SslMode.VerifyFull, "ca.pem")]
    [InlineData("sslrootcert=system&channel_binding=require", SslMode.VerifyFull, null)]
    public void The_server_is_verified_as_libpq_would(string query, SslMode mode, string? root)
    {
        NpgsqlConnectionStringBuilder settings = PostgresTarget.Parse($"postgresql://h/db?{query}");
        Assert.Equal((mode, root), (settings.SslMode, settings.RootCertificate));
    }
}
