using System.Text;
using Tomada.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Postgres;
using static Tomada.Node.Finance.Tests.Postgres.StoredChain;

namespace Tomada.Node.Finance.Tests.Postgres;

/// <summary>Settings, migrations and the manual.</summary>
[Collection(nameof(Database))]
public sealed class SchemaTests(Database database)
{
    private const string Network = Edition2 + "/network";
    private const string Heading = "## Tables and views\n";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_wrong_password_database_or_privilege_is_explained()
    {
        await using StoredChain chain = new(Read(Network));
        PostgresConfig good = database.NewSchema();
        await database.QueryAsync(good, "CREATE USER reader PASSWORD 'p@ss/word'");
        string url = database.Server.Url;
        foreach ((PostgresConfig config, string message) in ((PostgresConfig, string)[])
        [
            (good with { Url = url.Replace("@", ":wrong@") }, "Check the user and the password"),
            (good with { Url = good.Url + "x" }, "Create the database"),
            (good with { Url = url.Replace("tomada@", "reader:p%40ss%2Fword@") }, "the owner"),
            (good with { Url = url, PasswordFile = "absent" }, "absent cannot be read"),
        ])
        {
            UserException error = await Assert.ThrowsAsync<UserException>(
                () => PostgresSchema.CheckAsync(chain.Target(config), null, Stop));
            Assert.Contains(message, error.Message);
            Assert.Equal(ExitCodes.Configuration, error.ExitCode);
        }

        // An owner of the schema needs no other privilege, and a check creates no table.
        await database.QueryAsync(good, $"CREATE SCHEMA {good.Schema} AUTHORIZATION reader");
        File.WriteAllText(Path.Combine(chain.Store.DataDirectory, "password"), "p@ss/word\n");
        PostgresConfig owner =
            good with { Url = url.Replace("tomada@", "reader@"), PasswordFile = "password" };
        await PostgresSchema.CheckAsync(chain.Target(owner), null, Stop);
        Assert.Empty(await database.DumpAsync(good));
        await WriteAsync(chain.Writer(owner));
    }

    [Fact]
    public async Task A_migration_applies_whole_or_not_at_all_and_stops_older_writers()
    {
        await using StoredChain chain = new(Read(Network));
        PostgresConfig schema = database.NewSchema();
        PostgresTarget target = chain.Target(schema);
        await WriteAsync(chain.Writer(schema, () => 5));
        const string adding = "ALTER TABLE blocks ADD note text;";

        await Assert.ThrowsAsync<Npgsql.PostgresException>(
            () => MigrateAsync(adding + "SELECT 1/0"));
        await WriteAsync(chain.Writer(schema, () => 6));
        await MigrateAsync(adding);

        int version = PostgresSchema.Migrations.Length + 1;
        Assert.Contains($"has schema version {version}", await FailAsync(chain.Writer(schema)));
        Assert.Equal(
            ["6|0"], await database.QueryAsync(schema, "SELECT count(*), count(note) FROM blocks"));

        async Task MigrateAsync(string script)
        {
            await using SqlTransaction sql = await SqlTransaction.BeginAsync(target, Stop);
            await PostgresSchema.PrepareAsync(
                sql, target, chain.Newest.State.Genesis, PostgresSchema.Migrations.Add(script));
            await sql.SaveAsync();
        }
    }

    [Fact]
    public async Task The_released_schema_is_migrated_and_keeps_its_rows()
    {
        await using StoredChain chain = new(Read(Network));
        (PostgresConfig fresh, PostgresConfig old) = (database.NewSchema(), database.NewSchema());
        await WriteAsync(chain.Writer(fresh));
        await using (SqlTransaction sql = await SqlTransaction.BeginAsync(chain.Target(old), Stop))
        {
            await PostgresSchema.PrepareAsync(
                sql, chain.Target(old), chain.Newest.State.Genesis, PostgresSchema.Migrations[..1]);
            await sql.SaveAsync();
        }

        foreach (string table in await database.QueryAsync(
            old,
            "SELECT tablename FROM pg_tables WHERE schemaname = current_schema "
            + "AND tablename <> 'sync_status'"))
        {
            await database.QueryAsync(old, $"INSERT INTO {table} TABLE {fresh.Schema}.{table}");
        }

        await using (SqlTransaction sql = await SqlTransaction.BeginAsync(chain.Target(old), Stop))
        {
            await PostgresSchema.PrepareAsync(
                sql, chain.Target(old), chain.Newest.State.Genesis, PostgresSchema.Migrations);
            await sql.SaveAsync();
        }

        const string lines = "SELECT t::text FROM statement_lines t ORDER BY 1";
        Assert.Equal(await database.DumpAsync(fresh), await database.DumpAsync(old));
        Assert.NotEmpty(await database.QueryAsync(old, lines));
        Assert.Equal(
            await database.QueryAsync(fresh, lines), await database.QueryAsync(old, lines));
    }

    [Fact]
    public async Task The_manual_lists_every_column_and_its_queries_return_rows()
    {
        await using StoredChain chain = new(Read(Network));
        PostgresConfig schema = database.NewSchema();
        await WriteAsync(chain.Writer(schema));
        string path = Path.Combine(Release.Root, "docs", "reference", "postgresql-schema.md");
        string page = File.ReadAllText(path);
        string expected = page[..page.IndexOf(Heading, StringComparison.Ordinal)]
            + await DescribeAsync(schema);
        if (Environment.GetEnvironmentVariable("REWRITE") == "1")
        {
            File.WriteAllText(path, page = expected);
        }

        Assert.True(expected == page, $"{path} is out of date. Run this test with REWRITE=1.");
        string[] queries =
        [
            .. File.ReadAllText(Path.Combine(Release.Root, "docs", "how-to", "postgresql.md"))
                .Split("```")
                .Where(each => each.StartsWith("sql\nSELECT", StringComparison.Ordinal)),
        ];
        Assert.NotEmpty(queries);
        foreach (string query in queries)
        {
            Assert.NotEmpty(await database.QueryAsync(schema, query["sql".Length..]));
        }
    }

    private async Task<string> DescribeAsync(PostgresConfig schema)
    {
        StringBuilder text = new(Heading);
        foreach (string row in await database.QueryAsync(
            schema,
            """
            SELECT relname, obj_description(c.oid), relkind = 'v', attnum, attname,
              replace(format_type(atttypid, atttypmod), 'timestamp with time zone', 'timestamptz'),
              col_description(c.oid, attnum),
              (SELECT substring(pg_get_constraintdef(oid) FROM '\((.*)\)') FROM pg_constraint
                WHERE conrelid = c.oid AND contype = 'p')
            FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attnum > 0
            WHERE relnamespace = current_schema::regnamespace AND relkind IN ('r', 'v')
            ORDER BY c.oid, attnum
            """))
        {
            string[] cells = row.Split('|');
            Assert.All(cells[..^1], Assert.NotEmpty);
            if (cells[3] == "1")
            {
                string kind =
                    cells[2] == "True" ? "This is a view." : $"Primary key: `{cells[7]}`.";
                text.Append(provider: null, $"\n### {cells[0]}\n\n{cells[1]}\n{kind}\n\n")
                    .Append("| Column | Type | Meaning |\n|---|---|---|\n");
            }

            text.Append(provider: null, $"| `{cells[4]}` | {cells[5]} | {cells[6]} |\n");
        }

        return text.ToString();
    }
}
