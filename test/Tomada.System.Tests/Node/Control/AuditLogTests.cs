using Microsoft.Data.Sqlite;
using Tomada.Node.Common;
using Tomada.Node.Control.Staff;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Tests.Control;

/// <summary>API tokens have names and roles, and every change is recorded.</summary>
public sealed class AuditLogTests : IAsyncLifetime
{
    private const string Car = """{"kind":"car","id":"a"}""";

    private StaffNode _node = null!;

    private string DatabasePath => Path.Combine(_node.DataDirectory, StaffDatabase.FileName);

    public async ValueTask InitializeAsync() => _node = await StaffNode.StartAsync();

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task A_token_does_what_its_roles_allow_until_it_expires_or_is_revoked()
    {
        string monitor = await CreateAsync("""{"name":"monitor","days":1}""");
        string admin = await CreateAsync("""{"name":"hr","roles":["admin"]}""");
        await _node.RestartAsync();
        await _node.CallAsync("GET /status", null, 200, monitor);
        await _node.CallAsync("GET /status", null, 401, monitor + "0");
        await _node.CallAsync("POST /cards/search", "{}", 503, monitor);
        await _node.CallAsync("POST /devices", Car, 403, monitor);
        await _node.CallAsync("POST /staff/invitations", """{"name":"ana"}""", 200, admin);
        await _node.CallAsync("POST /network/leave", "{}", 403, admin);
        await _node.CallAsync($"GET {StaffNode.Unnamed}", null, 403, admin);

        _node.Wall.Advance(TimeSpan.FromDays(1));
        await _node.CallAsync("GET /status", null, 401, monitor);
        await _node.CallAsync("POST /tokens/revoked", """{"name":"hr"}""");
        await _node.CallAsync("GET /status", null, 401, admin);
        await _node.RestartAsync();
        Assert.Equal(
            [
                "control.token createApiToken [monitor as look] 200",
                "control.token createApiToken [hr as look, admin] 200",
                "token:monitor enrollDevice [] 403",
                "token:hr inviteStaff [ana] 200",
                "token:hr leaveNetwork [] 403",
                "control.token revokeApiToken [hr] 200",
            ],
            await _node.AuditLogAsync());
        Assert.Contains(
            "control.token sent POST /control/v1/tokens/revoked (hr): HTTP 200", _node.Log.All);
    }

    [Theory]
    [InlineData("""{"name":""}""", 400, "Invalid name ''.")]
    [InlineData("""{"name":"a b"}""", 400, "Invalid name 'a b'.")]
    [InlineData("""{"name":"a","roles":["root"]}""", 400, "Invalid roles 'root'.")]
    [InlineData("""{"name":"a","days":0}""", 400, "Invalid days '0'.")]
    [InlineData("""{"name":"Taken"}""", 422, "taken exists already.")]
    public async Task An_invalid_token_is_not_created(string request, int status, string detail)
    {
        await CreateAsync("""{"name":"taken"}""");
        JsonNode problem = await _node.CallAsync("POST /tokens", request, status);
        Assert.Contains(detail, (string)problem["detail"]!, StringComparison.Ordinal);
        Assert.Single((await _node.CallAsync("GET /tokens")).AsArray());
    }

    [Fact]
    public async Task A_link_can_be_traced_to_its_creator()
    {
        await _node.SignInAsync("money");
        string link = (string)(await _node.CallAsync("GET /staff/sign-ins"))[0]!["actor"]!;
        Assert.Equal(
            [$"control.token createLink [{link} as look, money] 200", $"{link} signIn [link] 204"],
            await _node.AuditLogAsync());
    }

    [Fact]
    public async Task Concurrent_changes_are_all_recorded_and_come_in_pages()
    {
        const int Count = StaffLimits.TokensMax + 5;
        await Task.WhenAll(Enumerable.Range(0, Count).Select(i => _node.StatusAsync(
            HttpMethod.Post, "/control/v1/tokens", new JsonObject { ["name"] = $"t{i}" },
            request => request.Headers.Authorization = new("Bearer", StaffNode.Token))));
        List<JsonNode?> entries = [];
        for (string? before = ""; before is not null;)
        {
            JsonNode page =
                await _node.CallAsync($"GET /audit-log?actor=control.token&before={before}");
            entries.AddRange(page["items"]!.AsArray());
            before = page["before"]?.ToString();
        }

        Assert.Equal(
            Enumerable.Range(1, Count).Reverse(), entries.Select(each => (int)each!["number"]!));
        Assert.Equal(5, entries.Count(each => (int)each!["status"]! == 422));
        Assert.Equal(StaffLimits.TokensMax, (await _node.CallAsync("GET /tokens")).AsArray().Count);
        Assert.Empty((await _node.CallAsync("GET /audit-log?actor=staff:x"))["items"]!.AsArray());
    }

    [Fact]
    public async Task A_change_that_cannot_be_recorded_is_not_made()
    {
        using (SqliteConnection other = SqliteFiles.Connect(DatabasePath, SqliteOpenMode.ReadWrite))
        {
            other.Execute(
                "CREATE TRIGGER broken BEFORE INSERT ON audit_log "
                + "BEGIN SELECT RAISE(FAIL, 'disk is full'); END");
            await _node.CallAsync("POST /tokens", """{"name":"a"}""", 503);
            Assert.Empty((await _node.CallAsync("GET /tokens")).AsArray());
            other.Execute("DROP TRIGGER broken");
        }

        await CreateAsync("""{"name":"a"}""");
    }

    [Fact]
    public async Task Entries_are_deleted_after_their_retention()
    {
        await CreateAsync("""{"name":"a"}""");
        _node.Wall.Advance(StaffLimits.AuditRetention);
        await CreateAsync("""{"name":"b"}""");
        Assert.Equal(2, (await _node.AuditLogAsync()).Length);
        _node.Wall.Advance(TimeSpan.FromSeconds(1));
        await CreateAsync("""{"name":"c"}""");
        Assert.Equal(
            [
                "control.token createApiToken [b as look] 200",
                "control.token createApiToken [c as look] 200",
            ],
            await _node.AuditLogAsync());
    }

    [Fact]
    public void A_damaged_database_is_rejected_and_kept()
    {
        string path = Path.Combine(_node.DataDirectory, "damaged.db");
        string damage = new('x', 4_096);
        File.WriteAllText(path, damage);
        DatabaseSpec spec = StaffTables.Spec with { FileName = "damaged.db" };
        Assert.Contains(
            "tomada recover",
            Assert.Throws<DataDirectoryException>(
                () => Database.Open(_node.DataDirectory, spec)).Message,
            StringComparison.Ordinal);
        Assert.Equal(damage, File.ReadAllText(path));
    }

    private async Task<string> CreateAsync(string request) =>
        (string)(await _node.CallAsync("POST /tokens", request))["secret"]!;
}
