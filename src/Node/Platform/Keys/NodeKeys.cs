using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;
using PublicKey = Tomada.Primitives.PublicKey;

namespace Tomada.Node.Keys;

/// <summary>
/// A company's three keys, in owner-only files under <c>keys/</c>: <c>identity.seed</c> and
/// <c>voting.seed</c> (Ed25519, 32 bytes), <c>tls.p8</c> (P-256, PKCS#8) and its self-signed
/// certificate <c>tls.crt</c>. A pending key is stored next to the current one, as in
/// <c>voting.next.seed</c>. It is synced before it is submitted and adopted once the ledger accepts
/// it, so a crash in between never loses the valid key.
/// </summary>
public sealed class NodeKeys : IDisposable
{
    internal const string IdentityFile = "identity.seed";

    private const string Folder = "keys";
    private const string VotingFile = "voting.seed";
    private const string TlsKeyFile = "tls.p8";
    private const string TlsCertificateFile = "tls.crt";
    private const string IdentityNextFile = "identity.next.seed";
    private const string VotingNextFile = "voting.next.seed";
    private const string TlsNextKeyFile = "tls.next.p8";
    private const string TlsNextCertificateFile = "tls.next.crt";
    private const int SeedSize = 32;
    private const int CertificateYears = 10;

    // A restored node asks for a new key by itself, perhaps just as its operator does.
    private readonly Lock _changing = new();
    private readonly Ed25519Key _identity;
    private readonly string _folder;
    private volatile Ed25519Key _voting;
    private volatile Ed25519Key? _nextVoting;
    private Ed25519Key? _retired;

    private NodeKeys(
        string folder, Ed25519Key identity, Ed25519Key voting, X509Certificate2 certificate)
    {
        _folder = folder;
        _identity = identity;
        _voting = voting;
        TlsCertificate = certificate;
        TlsKeyHash = KeyHash(certificate);
    }

    /// <summary>Signs transactions, cosignatures, the member record and handshakes.</summary>
    public SignMessage SignIdentity => _identity.Sign;

    /// <summary>Signs consensus votes.</summary>
    public SignMessage SignVote => _voting.Sign;

    public PublicKey IdentityKey => _identity.Public;

    public PublicKey VotingKey => _voting.Public;

    /// <summary>The certificate of the node's peer endpoint, with its private key.</summary>
    public X509Certificate2 TlsCertificate { get; }

    /// <summary>SHA-256 of the TLS key's SubjectPublicKeyInfo: what the ledger pins.</summary>
    public Digest TlsKeyHash { get; }

    /// <summary>The files of a set of keys. The identity key is last, as when they are created.
    /// </summary>
    internal static string[] Files => [TlsKeyFile, TlsCertificateFile, VotingFile, IdentityFile];

    /// <summary>The files of pending keys. A certificate must not outlive its key.</summary>
    internal static string[] NextFiles =>
        [TlsNextCertificateFile, TlsNextKeyFile, VotingNextFile, IdentityNextFile];

    /// <summary>SHA-256 of a certificate's SubjectPublicKeyInfo.</summary>
    public static Digest KeyHash(X509Certificate2 certificate) =>
        Digest.Of(certificate.PublicKey.ExportSubjectPublicKeyInfo());

    /// <summary>Whether the data directory already has keys.</summary>
    public static bool Exist(string dataDirectory) =>
        File.Exists(Path.Combine(dataDirectory, Folder, IdentityFile));

    /// <summary>Returns whether a data directory has every key that a start needs.</summary>
    internal static bool AreComplete(string dataDirectory) =>
        Files.All(name => File.Exists(Path.Combine(dataDirectory, Folder, name)));

    /// <summary>
    /// Returns whether two data directories have different identity keys; false if one of the keys
    /// cannot be read.
    /// </summary>
    public static bool HaveDifferentIdentities(string one, string other)
    {
        try
        {
            return !File.ReadAllBytes(Path.Combine(one, Folder, IdentityFile)).AsSpan()
                .SequenceEqual(File.ReadAllBytes(Path.Combine(other, Folder, IdentityFile)));
        }
        catch (Exception unread) when (unread is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Makes new keys and a control token, and writes them.</summary>
    /// <exception cref="DataDirectoryException">Keys already exist, and are never
    /// overwritten.</exception>
    public static NodeKeys Create(string dataDirectory, CompanyId company, TimeProvider wall)
    {
        if (Exist(dataDirectory))
        {
            throw new DataDirectoryException(
                $"{dataDirectory} already has keys, and keys are never overwritten. Choose another "
                + "directory.");
        }

        PrivateFiles.CreateDirectory(dataDirectory);
        ControlToken.LoadOrCreate(dataDirectory);
        Generate(FolderOf(dataDirectory), company, wall);
        return Load(dataDirectory);
    }

    internal static string FolderOf(string dataDirectory) => Path.Combine(dataDirectory, Folder);

    /// <summary>Writes a new set of keys into a folder.</summary>
    internal static void Generate(string folder, CompanyId company, TimeProvider wall)
    {
        PrivateFiles.CreateDirectory(folder);
        using ECDsa tls = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 certificate = SelfSigned(tls, company, wall.GetUtcNow());
        AtomicFile.Replace(Path.Combine(folder, TlsKeyFile), tls.ExportPkcs8PrivateKey());
        AtomicFile.Replace(Path.Combine(folder, TlsCertificateFile), certificate.RawData);
        AtomicFile.Replace(
            Path.Combine(folder, VotingFile), RandomNumberGenerator.GetBytes(SeedSize));
        // Write this last, because its presence means that the set is complete.
        AtomicFile.Replace(
            Path.Combine(folder, IdentityFile), RandomNumberGenerator.GetBytes(SeedSize));
    }

    /// <summary>Reads the keys.</summary>
    /// <exception cref="DataDirectoryException">A file is missing, malformed, or accessible to
    /// other users.</exception>
    public static NodeKeys Load(string dataDirectory)
    {
        ReplacementKeys.FinishSwitch(FolderOf(dataDirectory));
        return LoadFolder(FolderOf(dataDirectory));
    }

    internal static NodeKeys LoadFolder(string folder)
    {
        try
        {
            FinishAdoption(folder);
            using ECDsa tls = ECDsa.Create();
            tls.ImportPkcs8PrivateKey(Secret(folder, TlsKeyFile), out _);
            using X509Certificate2 bare =
                X509CertificateLoader.LoadCertificate(Secret(folder, TlsCertificateFile));
            return new NodeKeys(
                folder,
                new Ed25519Key(Secret(folder, IdentityFile)),
                new Ed25519Key(Secret(folder, VotingFile)),
                bare.CopyWithPrivateKey(tls))
            {
                _nextVoting = File.Exists(Path.Combine(folder, VotingNextFile))
                    ? new Ed25519Key(Secret(folder, VotingNextFile))
                    : null,
            };
        }
        catch (Exception malformed) when (malformed
            is IOException or UnauthorizedAccessException or CryptographicException
            or FormatException or ArgumentException)
        {
            throw new DataDirectoryException(
                $"Cannot read the keys in {folder}: {malformed.Message} Restore the whole folder "
                + "from a backup. Without one, request new keys with 'tomada keys replace'.",
                malformed);
        }
    }

    /// <summary>
    /// Decrypts a box sealed for the identity key, or for the one that the last replacement
    /// retired; null if it is for another key or was modified. The node may be running.
    /// </summary>
    /// <exception cref="DataDirectoryException">The key cannot be read.</exception>
    public static byte[]? Unseal(string dataDirectory, byte[] box)
    {
        try
        {
            string previous = Path.Combine(FolderOf(dataDirectory), ReplacementKeys.PreviousFolder);
            return SealedBox.Open(Secret(FolderOf(dataDirectory), IdentityFile), box)
                ?? (File.Exists(Path.Combine(previous, IdentityFile))
                    ? SealedBox.Open(Secret(previous, IdentityFile), box)
                    : null);
        }
        catch (Exception unread) when (unread is IOException or UnauthorizedAccessException)
        {
            throw new DataDirectoryException(
                $"Cannot read the identity key: {unread.Message} Check --data, and run the command "
                + "as the node's user.", unread);
        }
    }

    /// <summary>The company's record with these keys, signed by the identity key.</summary>
    public SignedMember SignedMember(CompanyId company, string name)
    {
        MemberRecord member = new(company, name, IdentityKey, VotingKey, TlsKeyHash);
        return new SignedMember(member, SignIdentity(member.SignedMessage()));
    }

    /// <summary>
    /// Returns the signer for the current or the pending voting key; null for any other.
    /// Thread-safe.
    /// </summary>
    public SignMessage? SignerOf(PublicKey votingKey)
    {
        if (_voting is { } now && now.Public == votingKey)
        {
            return now.Sign;
        }

        return _nextVoting is { } next && next.Public == votingKey ? next.Sign : null;
    }

    /// <summary>Returns the current voting key, and that of waiting replacement keys.</summary>
    internal PublicKey[] StoredVotingKeys() =>
        [VotingKey, .. ReplacementKeys.VotingKeys(Path.GetDirectoryName(_folder)!)];

    /// <summary>Deletes the pending voting key, so that it never signs.</summary>
    internal void DiscardNextVotingKey()
    {
        _nextVoting = null;
        File.Delete(Path.Combine(_folder, VotingNextFile));
        DiskSync.Folder(_folder);
    }

    /// <summary>
    /// Generates the next key, or reuses a pending one that the ledger never accepted.
    /// </summary>
    /// <param name="kind">Which key.</param>
    /// <param name="network">The network id.</param>
    /// <param name="company">Whose key.</param>
    /// <param name="wall">Dates the TLS certificate.</param>
    /// <returns>The change to submit to the ledger.</returns>
    public KeyChange Prepare(KeyKind kind, Digest network, CompanyId company, TimeProvider wall)
    {
        using Lock.Scope alone = _changing.EnterScope();
        switch (kind)
        {
            case KeyKind.Identity:
                using (Ed25519Key identity = NextSeed(IdentityNextFile))
                {
                    return new KeyChange.IdentityKey(
                        identity.Public, ProofOf(identity, network, company));
                }

            case KeyKind.Voting:
                Ed25519Key voting = _nextVoting ??= NextSeed(VotingNextFile);
                return new KeyChange.VotingKey(voting.Public, ProofOf(voting, network, company));
            case KeyKind.Tls:
                return new KeyChange.TlsKey(NextCertificate(company, wall));
            default:
                throw new System.Diagnostics.UnreachableException(kind.ToString());
        }
    }

    /// <summary>Switches to the pending keys that the ledger has accepted.</summary>
    /// <param name="known">This company's record on the ledger.</param>
    /// <returns>Whether the identity or TLS key changed. Connections and handlers hold the old one,
    /// so the services must restart.</returns>
    public bool Adopt(MemberRecord known)
    {
        using Lock.Scope alone = _changing.EnterScope();
        if (known.IdentityKey != IdentityKey
            && ReplacementKeys.Adopt(Path.GetDirectoryName(_folder)!, known))
        {
            return true;
        }

        if (_nextVoting is { } voting && voting.Public == known.VotingKey)
        {
            Move(VotingNextFile, VotingFile);

            // Another thread may be signing with it right now.
            _retired?.Dispose();
            _retired = _voting;
            _voting = voting;
            _nextVoting = null;
        }

        bool opensAnew = false;
        if (known.IdentityKey != IdentityKey && TryNextIdentity() == known.IdentityKey)
        {
            Move(IdentityNextFile, IdentityFile);
            opensAnew = true;
        }

        if (known.TlsKeyHash != TlsKeyHash && TryNextTls() == known.TlsKeyHash)
        {
            Move(TlsNextKeyFile, TlsKeyFile);
            Move(TlsNextCertificateFile, TlsCertificateFile);
            opensAnew = true;
        }

        return opensAnew;
    }

    public void Dispose()
    {
        _identity.Dispose();
        _voting.Dispose();
        _nextVoting?.Dispose();
        _retired?.Dispose();
        TlsCertificate.Dispose();
    }

    private static byte[] Secret(string folder, string name)
    {
        string path = Path.Combine(folder, name);
        UndoFsGroup(folder, path);
        if (!OperatingSystem.IsWindows()
            && (File.GetUnixFileMode(path) & ~AtomicFile.OwnerOnly) is var open and not 0)
        {
            throw new DataDirectoryException(
                $"The key file {path} has too many permissions ({open}). Restrict it to its owner: "
                + $"chmod 600 {path}");
        }

        return File.ReadAllBytes(path);
    }

    /// <summary>
    /// When Kubernetes mounts a volume with an fsGroup, it makes every file 0660 and sets the
    /// setgid bit of every folder. Only that combination is repaired instead of rejected.
    /// </summary>
    private static void UndoFsGroup(string folder, string path)
    {
        const UnixFileMode Widened =
            AtomicFile.OwnerOnly | UnixFileMode.GroupRead | UnixFileMode.GroupWrite;
        if (!OperatingSystem.IsWindows()
            && File.GetUnixFileMode(path) == Widened
            && File.GetUnixFileMode(folder).HasFlag(UnixFileMode.SetGroup))
        {
            PrivateFiles.Restrict(path);
        }
    }

    // Peers pin the key, not the name or the dates. Those exist only because TLS needs a
    // certificate.
    private static X509Certificate2 SelfSigned(ECDsa key, CompanyId company, DateTimeOffset now)
    {
        CertificateRequest request = new($"CN={company}", key, HashAlgorithmName.SHA256);
        return request.CreateSelfSigned(now.AddDays(-1), now.AddYears(CertificateYears));
    }

    private static void FinishAdoption(string folder)
    {
        string certificate = Path.Combine(folder, TlsNextCertificateFile);

        // Move the key first, so that a leftover certificate belongs to the moved key.
        if (File.Exists(certificate) && !File.Exists(Path.Combine(folder, TlsNextKeyFile)))
        {
            File.Move(certificate, Path.Combine(folder, TlsCertificateFile), overwrite: true);
        }
    }

    private static byte[] ProofOf(Ed25519Key key, Digest network, CompanyId company) =>
        key.Sign(KeyChange.SignedMessage(network, company, key.Public));

    private Ed25519Key NextSeed(string file)
    {
        string path = Path.Combine(_folder, file);
        if (!File.Exists(path))
        {
            AtomicFile.Replace(path, RandomNumberGenerator.GetBytes(SeedSize));
        }

        return new Ed25519Key(Secret(_folder, file));
    }

    private Digest NextCertificate(CompanyId company, TimeProvider wall)
    {
        if (TryNextTls() is { } made)
        {
            return made;
        }

        using ECDsa tls = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 certificate = SelfSigned(tls, company, wall.GetUtcNow());

        // Write the key first, because a certificate alone would look like an unfinished adoption.
        AtomicFile.Replace(Path.Combine(_folder, TlsNextKeyFile), tls.ExportPkcs8PrivateKey());
        AtomicFile.Replace(Path.Combine(_folder, TlsNextCertificateFile), certificate.RawData);
        return KeyHash(certificate);
    }

    private PublicKey? TryNextIdentity()
    {
        if (!File.Exists(Path.Combine(_folder, IdentityNextFile)))
        {
            return null;
        }

        using Ed25519Key next = new(Secret(_folder, IdentityNextFile));
        return next.Public;
    }

    private Digest? TryNextTls()
    {
        if (!File.Exists(Path.Combine(_folder, TlsNextCertificateFile)))
        {
            return null;
        }

        using X509Certificate2 next =
            X509CertificateLoader.LoadCertificate(Secret(_folder, TlsNextCertificateFile));
        return KeyHash(next);
    }

    private void Move(string from, string to) => File.Move(
        Path.Combine(_folder, from), Path.Combine(_folder, to), overwrite: true);
}
