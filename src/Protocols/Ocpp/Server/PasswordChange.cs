using System.Text.Json;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>The hashes of the passwords that were sent over OCPP, in <c>password.json</c>.
/// </summary>
/// <param name="Replaces">The hash in <c>gateway.json</c>. If that changes, this file is void.
/// </param>
/// <param name="Valid">The hash that the station used last, and then those sent since.</param>
internal sealed record SentPasswords(string Replaces, string[] Valid);

/// <summary>
/// Changes a station's password without locking it out. The old one stays valid until the station
/// connects with the new one, because a response can be lost and a change can need a reboot.
/// </summary>
internal sealed class PasswordChange(ChargerParts parts)
{
    private readonly Lock _gate = new();
    private readonly string _path = Path.Combine(parts.Folder, ChargerPassword.ChangeFileName);

    /// <summary>Checks an Authorization header, and retires the passwords before it.</summary>
    public bool Admit(string? authorization)
    {
        if (parts.Config.PasswordHash is null)
        {
            return true;
        }

        int at = -1;
        try
        {
            Change(valid =>
            {
                at = Array.FindIndex(
                    valid, each => ChargerPassword.IsRight(authorization, Digest.Parse(each)));
                return valid[Math.Max(at, 0)..];
            });
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            parts.Warn($"cannot use {_path}: {failure.Message}");
        }

        return at >= 0;
    }

    /// <summary>Makes a password valid before it is sent. Returns false if it was valid.</summary>
    public bool Add(string password)
    {
        string hash = $"{ChargerPassword.HashOf(password)}";
        return Change(valid => valid.Contains(hash)
            ? valid
            : [valid[0], .. valid.Skip(1).Append(hash).TakeLast(ManagementLimits.NewPasswordsMax)]);
    }

    /// <summary>Removes a new password that the station has rejected.</summary>
    public void Remove(string password) => Change(
        valid => [valid[0], .. valid.Skip(1).Except([$"{ChargerPassword.HashOf(password)}"])]);

    private static bool IsHash(string? text) => text is not null && Digest.TryParse(text, out _);

    /// <summary>A damaged file must not make a retired password valid again.</summary>
    private SentPasswords Read() =>
        JsonFile.Read(_path, ManagementJson.Default.SentPasswords) is { Valid.Length: > 0 } sent
        && IsHash(sent.Replaces) && sent.Valid.All(IsHash)
            ? sent
            : throw new IOException("It is damaged. Add the station again.");

    private bool Change(Func<string[], string[]> change)
    {
        if (parts.Config.PasswordHash?.ToString() is not { } added)
        {
            return false;
        }

        lock (_gate)
        {
            SentPasswords? sent = File.Exists(_path) ? Read() : null;
            string[] before = sent?.Replaces == added ? sent.Valid : [added];
            string[] after = change(before);
            if (after.SequenceEqual(before))
            {
                return false;
            }

            AtomicFile.Replace(_path, JsonSerializer.SerializeToUtf8Bytes(
                new SentPasswords(added, after), ManagementJson.Default.SentPasswords));
            return true;
        }
    }
}
