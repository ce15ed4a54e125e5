using Tomada.Node.Common;

namespace Tomada.Node.Control.Staff;

/// <summary>Keeps sign-ins in progress in memory. Each can be completed once.</summary>
internal sealed class Challenges<T>(TimeProvider wall)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, (T Value, DateTimeOffset Until)> _open = [];
    private readonly Queue<string> _byAge = [];

    /// <summary>Stores a challenge and returns its secret ticket.</summary>
    public string Add(T value)
    {
        string ticket = StaffSecret.Create();
        lock (_lock)
        {
            if (_byAge.Count == StaffLimits.ChallengesMax)
            {
                _open.Remove(_byAge.Dequeue());
            }

            _byAge.Enqueue(ticket);
            _open.Add(ticket, (value, wall.GetUtcNow() + StaffLimits.ChallengeLife));
        }

        return ticket;
    }

    /// <exception cref="ControlProblemException">The ticket is used, expired or unknown.
    /// </exception>
    public T Take(string ticket)
    {
        lock (_lock)
        {
            return _open.Remove(ticket, out var found) && found.Until > wall.GetUtcNow()
                ? found.Value
                : throw ControlProblem.Unauthorized(
                    "This sign-in attempt has expired or was completed already. Sign in again.",
                    "Esta tentativa de acesso expirou ou já foi concluída. Entre novamente.");
        }
    }
}
