using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Node.Platform.Tests.Keys;

/// <summary>A new set of keys waits beside the old one, and replaces it as a whole.</summary>
public sealed class ReplacementKeysTests : IDisposable
{
    private static readonly CompanyId s_company = CompanyId.Parse("br-abc");

    private readonly TempDirectory _directory = new();
    private readonly MemberRecord _old;

    public ReplacementKeysTests()
    {
        NodeKeys.Create(Data, s_company, TimeProvider.System).Dispose();
        _old = Current();
    }

    private string Data => _directory.Path;

    public void Dispose() => _directory.Dispose();

    [Fact]
    public void The_request_stays_the_same_until_the_switch_and_is_new_after_it()
    {
        Assert.False(ReplacementKeys.Switch(Data));
        MemberRecord next = Prepare().Keys.Member;
        Assert.Equal(next, Prepare().Keys.Member);
        Assert.Equal(_old, Current());

        Assert.True(ReplacementKeys.Switch(Data));
        Assert.Equal(next, Current());
        Assert.False(ReplacementKeys.Switch(Data));
        Assert.NotEqual(next.IdentityKey, Prepare().Keys.Member.IdentityKey);
    }

    [Fact]
    public void A_switch_drops_pending_keys_and_still_opens_evidence_for_the_old_key()
    {
        byte[] box = SealedBox.Seal(_old.IdentityKey, [1, 2, 3])!;
        using (NodeKeys keys = NodeKeys.Load(Data))
        {
            foreach (KeyKind kind in Enum.GetValues<KeyKind>())
            {
                keys.Prepare(kind, Digest.Zero, s_company, TimeProvider.System);
            }
        }

        Prepare();
        ReplacementKeys.Switch(Data);
        Assert.Empty(Directory.GetFiles(KeyFile(""), "*.next.*"));
        Assert.Equal([1, 2, 3], NodeKeys.Unseal(Data, box));
    }

    [Fact]
    public void A_switch_replaces_the_control_token()
    {
        string copied = ControlToken.LoadOrCreate(Data);
        Prepare();
        Assert.Equal(copied, ControlToken.LoadOrCreate(Data));
        ReplacementKeys.Switch(Data);
        Assert.NotEqual(copied, ControlToken.LoadOrCreate(Data));
    }

    [Fact]
    public void A_request_with_a_recovery_key_is_proven_only_with_its_signature()
    {
        MemberChange.ReplaceKeys request = ReplacementKeys.Prepare(
            Data, s_company, "Alfa", TimeProvider.System,
            RecoveryKeyFile.Generate(Digest.Zero, s_company));
        Assert.True(request.IsProven(Ed25519.Verify));
        Assert.False((request with { RecoverySignature = null }).IsProven(Ed25519.Verify));
    }

    [Fact]
    public void Keys_are_replaced_when_the_whole_folder_is_lost()
    {
        Directory.Delete(KeyFile(""), recursive: true);
        MemberRecord next = Prepare().Keys.Member;
        ReplacementKeys.Switch(Data);
        Assert.Equal(next, Current());
    }

    [Fact]
    public void A_switch_that_was_interrupted_is_finished_at_the_next_start()
    {
        MemberRecord next = Prepare().Keys.Member;
        File.WriteAllBytes(KeyFile("replacement/switching"), []);
        File.Copy(KeyFile("replacement/tls.p8"), KeyFile("tls.p8"), overwrite: true);
        Assert.Equal(next, Current());
        Assert.False(ReplacementKeys.Exist(Data));
    }

    [Fact]
    public void Damaged_new_keys_do_not_replace_the_old_ones()
    {
        Prepare();
        File.WriteAllBytes(KeyFile("replacement/voting.seed"), [1]);
        Assert.Throws<DataDirectoryException>(() => ReplacementKeys.Switch(Data));
        Assert.Equal(_old, Current());
    }

    [Fact]
    public void A_running_node_switches_only_to_the_keys_on_the_ledger()
    {
        MemberRecord next = Prepare().Keys.Member;
        using NodeKeys keys = NodeKeys.Load(Data);
        Assert.False(keys.Adopt(_old));
        Assert.False(keys.Adopt(_old with { IdentityKey = _old.VotingKey }));
        Assert.Equal(_old, Current());
        Assert.True(keys.Adopt(next));
        Assert.Equal(next, Current());
    }

    [Fact]
    public void A_request_is_read_only_if_it_is_whole_and_signed()
    {
        MemberChange.ReplaceKeys request = Prepare();
        string line = KeyRequest.ToText(request);
        Assert.True(KeyRequest.TryParse($" {line}\n", out MemberChange.ReplaceKeys? read));
        Assert.Equal(request.Id, read.Id);

        string forged = KeyRequest.ToText(request with { VotingProof = new byte[64] });
        Assert.All(
            ["", line[1..], line[..^4], line + "AAAA", line + "!", "tomada-keys-", forged],
            text => Assert.False(KeyRequest.TryParse(text, out _)));
    }

    [Theory]
    [InlineData("")]
    [InlineData("{\"seed\": \"the-secret\"}")]
    [InlineData("the-secret")]
    public void A_damaged_recovery_key_is_rejected_without_quoting_it(string content)
    {
        FileInfo file = new(Path.Combine(Data, "damaged"));
        File.WriteAllText(file.FullName, content);
        string message =
            Assert.Throws<UserException>(() => RecoveryKeyFile.Read(file, s_company)).Message;
        Assert.Contains("is not a recovery key", message, StringComparison.Ordinal);
        Assert.DoesNotContain("the-secret", message, StringComparison.Ordinal);
    }

    private MemberChange.ReplaceKeys Prepare() =>
        ReplacementKeys.Prepare(Data, s_company, "Alfa", TimeProvider.System);

    private string KeyFile(string name) => Path.Combine(Data, "keys", name);

    private MemberRecord Current()
    {
        using NodeKeys keys = NodeKeys.Load(Data);
        return keys.SignedMember(s_company, "Alfa").Member;
    }
}
