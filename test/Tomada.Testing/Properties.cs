using System.Diagnostics;
using CsCheck;
using Tomada.Testing;
using Xunit;

namespace Tomada;

/// <summary>
/// Tries a property on the same cases in every <c>./check</c>, so that a change is judged by what
/// it changed; <c>./check --long</c> looks for new ones. It stands nearer to a test than CsCheck's
/// own method of this name, which draws new cases each time.
/// </summary>
internal static class Properties
{
    private static readonly ulong s_start =
        !CheckLevel.IsLong
            ? 1
            : (ulong)Stopwatch.GetTimestamp();

    public static void Sample<T>(this Gen<T> gen, Action<T> assert, long iter = 100)
    {
        if (Check.Seed is not null)
        {
            Check.Sample(gen, assert, iter: iter);
            return;
        }

        PCG seeds = new(1, s_start);
        for (long i = 0; i < iter; i++)
        {
            string seed = new PCG(1, seeds.Next64()).ToString();
            Check.Sample(gen, assert, seed: seed, iter: 1, threads: 1);
        }
    }

    public static void Sample<T1, T2>(
        this Gen<(T1, T2)> gen, Action<T1, T2> assert, long iter = 100) =>
        gen.Sample(it => assert(it.Item1, it.Item2), iter);

    public static void Sample<T1, T2, T3>(
        this Gen<(T1, T2, T3)> gen, Action<T1, T2, T3> assert, long iter = 100) =>
        gen.Sample(it => assert(it.Item1, it.Item2, it.Item3), iter);

    public static void Sample<T1, T2, T3, T4>(
        this Gen<(T1, T2, T3, T4)> gen, Action<T1, T2, T3, T4> assert, long iter = 100) =>
        gen.Sample(it => assert(it.Item1, it.Item2, it.Item3, it.Item4), iter);

    /// <summary>Fails if the property returns false for a case.</summary>
    public static void Sample<T1, T2, T3, T4, T5>(
        this Gen<(T1, T2, T3, T4, T5)> gen, Action<T1, T2, T3, T4, T5> assert, long iter = 100) =>
        gen.Sample(it => assert(it.Item1, it.Item2, it.Item3, it.Item4, it.Item5), iter);

    public static void Sample<T>(this Gen<T> gen, Func<T, bool> holds, long iter = 100) =>
        gen.Sample(it => Assert.True(holds(it), "The property returned false."), iter);

    public static void Sample<T1, T2>(
        this Gen<(T1, T2)> gen, Func<T1, T2, bool> holds, long iter = 100) =>
        gen.Sample(it => holds(it.Item1, it.Item2), iter);

    public static void Sample<T1, T2, T3>(
        this Gen<(T1, T2, T3)> gen, Func<T1, T2, T3, bool> holds, long iter = 100) =>
        gen.Sample(it => holds(it.Item1, it.Item2, it.Item3), iter);

    public static void Sample<T1, T2, T3, T4>(
        this Gen<(T1, T2, T3, T4)> gen, Func<T1, T2, T3, T4, bool> holds, long iter = 100) =>
        gen.Sample(it => holds(it.Item1, it.Item2, it.Item3, it.Item4), iter);

    public static void Sample<T1, T2, T3, T4, T5>(
        this Gen<(T1, T2, T3, T4, T5)> gen, Func<T1, T2, T3, T4, T5, bool> holds,
        long iter = 100) =>
        gen.Sample(it => holds(it.Item1, it.Item2, it.Item3, it.Item4, it.Item5), iter);
}
