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
    [InlineData("db.example/db", SslMode.VerifyFull)]
    [InlineData("192.0.2.7/db?sslrootcert=ca.pem", SslMode.VerifyFull)]
    [InlineData("[2001:db8::7]/db", SslMode.VerifyFull)]
    [InlineData("localhost.example/db", SslMode.VerifyFull)]
    [InlineData("localhost/db?host=db.example", SslMode.VerifyFull)]
    [InlineData("localhost/db?host=/run/postgresql,db.example", SslMode.VerifyFull)]
    [InlineData("db.example/db?sslrootcert=sslmode=.pem", SslMode.VerifyFull)]
    [InlineData("db.example/db?sslmode=disable", SslMode.Disable)]
    [InlineData("db.example/db?sslmode=prefer", SslMode.Prefer)]
    [InlineData("db.example/db?host=/run/postgresql", SslMode.Prefer)]
    [InlineData("localhost/db", SslMode.Prefer)]
    [InlineData("127.0.0.1/db", SslMode.Prefer)]
    [InlineData("[::1]/db", SslMode.Prefer)]
    public void A_server_is_verified_unless_it_is_local_or_the_url_has_a_mode(
        string rest, SslMode mode) =>
        Assert.Equal(mode, PostgresTarget.Parse($"postgresql://{rest}").SslMode);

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
