using CsCheck;
using Tomada.Primitives;

namespace Tomada.Testing.Driver;

/// <summary>Random choices that depend only on a seed.</summary>
internal sealed class Dice(long seed)
{
    private readonly PCG _random = new(1, Hash(seed, string.Empty));

    /// <summary>Hashes a text. Unlike GetHashCode, it gives the same number in every run.</summary>
    public static ulong Hash(long seed, string text)
    {
        ulong hash = Mix(unchecked((ulong)seed));
        foreach (char each in text)
        {
            hash = Mix(hash ^ each);
        }

        return hash;
    }

    public long Seed() => (long)(_random.Next64() >> 1);

    /// <summary>Returns a number from <paramref name="least"/> to <paramref name="most"/>.
    /// </summary>
    public long Long(long least, long most) => least + (Seed() % (most - least + 1));

    public int Int(int least, int most) => (int)Long(least, most);

    public bool OneIn(int count) => Int(1, count) == 1;

    public T Of<T>(params ReadOnlySpan<T> choices) => choices[Int(0, choices.Length - 1)];

    public T Any<T>()
        where T : struct, Enum => Of<T>(Enum.GetValues<T>());

    /// <summary>Returns the usual value, and one time in eight one of the others.</summary>
    public T Mostly<T>(T usual, params ReadOnlySpan<T> others) => OneIn(8) ? Of(others) : usual;

    /// <summary>Returns a value one time in <paramref name="count"/>, and otherwise null.</summary>
    public T? Maybe<T>(int count, T value)
        where T : struct => OneIn(count) ? value : null;

    public static T[] List<T>(int count, Func<T> make) =>
        [.. Enumerable.Range(0, count).Select(_ => make())];

    public Digest Digest() => Primitives.Digest.Of(BitConverter.GetBytes(Seed()));

    // The finalizer of SplitMix64: neighboring seeds must give unrelated choices.
    private static ulong Mix(ulong value)
    {
        unchecked
        {
            value += 0x9E3779B97F4A7C15;
            value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
            value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
            return value ^ (value >> 31);
        }
    }
}
