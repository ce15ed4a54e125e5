using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Pulls a backend's tokens, and removes those that it no longer lists.</summary>
internal sealed class TokenPulls
{
    /// <summary>The problem of a complete pull that lacks many of the stored tokens.</summary>
    public const string MissingProblem = "tokens-missing";

    private readonly ConcurrentDictionary<string, Pass> _passes = [];
    private readonly ConcurrentDictionary<string, List<long>> _doubtful = [];
    private readonly OcpiContext _context;
    private readonly BackendTokens _tokens;

    public TokenPulls(OcpiContext context, BackendTokens tokens)
    {
        (_context, _tokens) = (context, tokens);
        context.Pulls.Add(new OcpiPull(ModuleIds.Tokens, ObjectKind.Token, TakeAsync)
        {
            BeginAsync = (run, _) =>
                Task.FromResult(_passes[run.Partner.Name] = new Pass(Cards.FindLastNumber())),
            CompleteAsync = CompleteAsync,
        });
        context.Problems.Handle(MissingProblem, RemoveDoubtfulAsync);
    }

    private BackendCards Cards => _tokens.Cards;

    private async Task TakeAsync(PullRun run, IReadOnlyList<JsonObject> page, CancellationToken ct)
    {
        Pass pass = _passes[run.Partner.Name];
        foreach (JsonObject token in page)
        {
            try
            {
                pass.Waiting.Add(_tokens.Read(run.Partner, new OcpiFields(token)));
            }
            catch (OcpiFieldException invalid)
            {
                await ListAsync(run, pass, invalid);
            }
        }

        // Large writes make a long list fast. A pull that fails still stores most of what it got.
        if (pass.Waiting.Count >= Math.Min(pass.Stored / 10, EmspModuleLimits.TokensPerWriteMax))
        {
            await StoreAsync(pass);
        }
    }

    private Task ListAsync(PullRun run, Pass pass, OcpiFieldException invalid) =>
        pass.InvalidFields.Add(invalid.Field)
            ? _context.Problems.RaiseAsync(new OcpiProblem(
                run.Partner.Name, BackendTokens.TokenProblem, invalid.Field,
                "At least one pulled token was skipped: "
                    + $"{run.Partner.Connection.Explain(ObjectKind.Token, invalid)}. Correct it at "
                    + "the backend."))
            : Task.CompletedTask;

    private async Task StoreAsync(Pass pass)
    {
        foreach (StoredToken each in pass.Waiting.Count == 0
            ? []
            : await _tokens.StoreAsync(pass.Waiting))
        {
            pass.Add(each.Number ?? 0);
        }

        pass.Waiting.Clear();
    }

    private async Task CompleteAsync(PullRun run, CancellationToken ct)
    {
        string name = run.Partner.Name;
        _passes.TryRemove(name, out Pass? pass);
        await StoreAsync(pass!);
        if (!run.IsFull)
        {
            return;
        }

        (List<long> missing, List<long> gone) =
            await Database.RunLongAsync(() => Compare(name, pass!));

        // Some backends only push their tokens, and a faulty one must not strand its drivers.
        bool isDoubtful = missing.Count > (pass!.Stored == 0
            ? 0
            : Math.Max(EmspModuleLimits.MissingTokensMax, (pass.Stored + missing.Count) / 10));
        await MissAsync(isDoubtful ? gone : [.. gone, .. missing]);
        if (!isDoubtful)
        {
            _doubtful.TryRemove(name, out _);
            await _context.Problems.ClearAsync(name, MissingProblem, ModuleIds.Tokens);
            return;
        }

        _doubtful[name] = missing;
        await _context.Problems.RaiseAsync(new OcpiProblem(
            name, MissingProblem, ModuleIds.Tokens,
            $"The backend's list lacks {missing.Count} of the stored tokens. Their cards still "
                + "work. If the backend has deleted them, remove them.")
        {
            Actions = ["remove"],
        });
    }

    /// <summary>Returns the stored tokens that a pull lacks: those in use, and the others.
    /// </summary>
    private (List<long> Missing, List<long> Gone) Compare(string connection, Pass pass)
    {
        (List<long> missing, List<long> gone) = ([], []);
        long after = 0;
        while (Cards.List(connection, after) is [.., var last] page)
        {
            foreach (var token in page.Where(each => pass.Lacks(each.Number)))
            {
                // The next tap finds a learned token again.
                bool isNeeded = token is { Misses: < CardLimits.TokenMissesMax, IsLearned: false };
                (isNeeded ? missing : gone).Add(token.Number);
            }

            after = last.Number;
        }

        return (missing, gone);
    }

    private Task<bool> MissAsync(List<long> numbers, int pulls = 1) =>
        Database.RunLongAsync(() =>
        {
            Cards.Miss(numbers, pulls);
            return true;
        });

    private async Task<string?> RemoveDoubtfulAsync(
        OcpiProblem problem, string action, CancellationToken ct)
    {
        if (!_doubtful.TryRemove(problem.Connection, out List<long>? missing))
        {
            return "The node has restarted since it compared the lists. Try again after the next "
                + "complete pull.";
        }

        await MissAsync(missing, CardLimits.TokenMissesMax);
        return null;
    }

    /// <summary>The state of one pull.</summary>
    /// <param name="lastNumber">The newest token at its start.</param>
    private sealed class Pass(long lastNumber)
    {
        // One bit for each token keeps a list of a million small.
        private readonly Dictionary<long, long> _seen = [];

        public List<BackendToken> Waiting { get; } = [];

        public HashSet<string> InvalidFields { get; } = [];

        public int Stored { get; private set; }

        public void Add(long number)
        {
            _seen[number / 64] = _seen.GetValueOrDefault(number / 64) | Bit(number);
            Stored++;
        }

        /// <summary>A token that was pushed during the pull need not be in its pages.</summary>
        public bool Lacks(long number) =>
            number <= lastNumber && (_seen.GetValueOrDefault(number / 64) & Bit(number)) == 0;

        private static long Bit(long number) => 1L << (int)(number % 64);
    }
}
