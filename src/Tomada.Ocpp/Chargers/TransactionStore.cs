using System.Globalization;
using System.Text.Json;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>A charger's transactions on disk: a file for each, the newest are kept.</summary>
internal sealed class TransactionStore
{
    private readonly string _folder;
    private readonly SortedDictionary<int, OcppTransaction> _all = [];

    /// <param name="folder">The charger's.</param>
    public TransactionStore(string folder)
    {
        _folder = Path.Combine(folder, "transactions");
        Directory.CreateDirectory(_folder);
        foreach (string path in Directory.EnumerateFiles(_folder, "*.json"))
        {
            if (JsonFile.Read(path, ChargerJson.Default.OcppTransaction) is { } read)
            {
                _all[read.Number] = read;
            }
        }
    }

    /// <summary>The oldest first.</summary>
    public IEnumerable<OcppTransaction> All => _all.Values;

    public int NextNumber => _all.Count == 0 ? 1 : _all.Keys.Last() + 1;

    public OcppTransaction this[int number] => _all[number];

    /// <summary>It is on disk when this returns.</summary>
    public void Save(OcppTransaction changed)
    {
        AtomicFile.WriteSynced(PathOf(changed.Number), JsonSerializer.Serialize(
            changed, ChargerJson.Default.OcppTransaction));
        _all[changed.Number] = changed;
        while (_all.Count > OcppLimits.TransactionsKept
            && _all.Values.FirstOrDefault(each => each.IsDone) is { } oldest)
        {
            File.Delete(PathOf(oldest.Number));
            _all.Remove(oldest.Number);
        }
    }

    /// <summary>Changes what only a crash would lose, and a later reading says again.</summary>
    public void Note(OcppTransaction changed) => _all[changed.Number] = changed;

    private string PathOf(int number) =>
        Path.Combine(_folder, number.ToString(CultureInfo.InvariantCulture) + ".json");
}
