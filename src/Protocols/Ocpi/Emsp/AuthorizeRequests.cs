using System.Collections.Concurrent;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>A card at an EVSE, and who is asked about it.</summary>
/// <param name="Partner">The connection.</param>
/// <param name="Card">The card's normalized ID.</param>
/// <param name="Evse">The EVSE that the request names.</param>
/// <param name="Party">The card's eMSP; null if the card is new.</param>
internal sealed record CardQuestion(OcpiPartner Partner, string Card, EvseId Evse, string? Party);

/// <summary>
/// Runs authorization requests, which can take longer than a station waits. A repeated question
/// joins the running request, or gets its response. Repeated failures are listed. Thread-safe.
/// </summary>
internal sealed class AuthorizeRequests(OcpiContext context) : IDisposable
{
    private readonly Dictionary<CardQuestion, Request> _requests = [];
    private readonly CancellationTokenSource _stopping = new();

    /// <summary>The requests in a row without a decision, by connection and problem key.</summary>
    private readonly ConcurrentDictionary<(string, string), int> _failures = [];

    private bool _isStopped;

    /// <summary>Sends the request unless it is running, and waits for its response.</summary>
    /// <param name="question">It is answered until it is finished or paused.</param>
    /// <param name="call">The request.</param>
    /// <param name="isDecision">Returns whether a response decides about the card.</param>
    /// <param name="waiting">Ends the wait, but not the request.</param>
    /// <returns>Null if the request is still running, or the bridge stops.</returns>
    public async Task<OcpiResponse?> JoinAsync(
        CardQuestion question, OcpiCall call, Func<OcpiResponse, bool> isDecision,
        CancellationToken waiting)
    {
        if (Start(question, call, isDecision) is not { } request)
        {
            return OcpiResponse.NotSent("The node cannot send another request now.");
        }

        try
        {
            return await request.Response.WaitAsync(waiting);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Forgets a response that was used, because it authorizes only one session.</summary>
    /// <param name="question">The question that it answered.</param>
    /// <param name="next">If present, the response is kept for this question.</param>
    public void Finish(CardQuestion question, CardQuestion? next = null)
    {
        lock (_requests)
        {
            if (_requests.Remove(question, out Request? request) && next is not null)
            {
                _requests[next] = request;
            }
        }
    }

    /// <summary>Ends a question without a decision. A station repeats such a card every second, so
    /// a roaming partner gets the next request only after a pause.</summary>
    public void Pause(CardQuestion question)
    {
        lock (_requests)
        {
            if (_requests.Remove(question, out Request? request)
                && question.Partner.Connection.IsOutside)
            {
                _requests[question] =
                    request with { KeptFor = EmspModuleLimits.AuthorizeRetryPause };
            }
        }
    }

    public void Dispose()
    {
        _stopping.Cancel();
        lock (_requests)
        {
            _isStopped = true;
            _stopping.Dispose();
        }
    }

    /// <summary>One eMSP behind a hub can fail while the others work.</summary>
    private static string KeyOf(OcpiConnection connection, OcpiParty? emsp) =>
        connection is { HubParty: not null, AuthorizesUnknown: true } && emsp is { } party
            ? party.ToString()
            : ModuleIds.Tokens;

    private Request? Start(
        CardQuestion question, OcpiCall call, Func<OcpiResponse, bool> isDecision)
    {
        lock (_requests)
        {
            int ofPartner = 0;
            foreach ((CardQuestion other, Request each) in _requests)
            {
                if (context.Clock.GetElapsedTime(each.SentAt) >= each.KeptFor)
                {
                    _requests.Remove(other);
                }
                else if (other.Partner == question.Partner)
                {
                    ofPartner++;
                }
            }

            if (!_requests.TryGetValue(question, out Request? request) && !_isStopped
                && ofPartner < EmspModuleLimits.AuthorizeRequestsMax)
            {
                _requests[question] = request = new Request(
                    context.Clock.GetTimestamp(), EmspModuleLimits.AuthorizeKeptFor,
                    SendAsync(question.Partner, call, isDecision, _stopping.Token));
            }

            return request;
        }
    }

    private async Task<OcpiResponse> SendAsync(
        OcpiPartner partner, OcpiCall call, Func<OcpiResponse, bool> isDecision,
        CancellationToken ct)
    {
        OcpiResponse response = await partner.SendAsync(call, ct)
            .ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        string key = KeyOf(partner.Connection, call.To);
        await (isDecision(response)
            ? NoteDecisionAsync(partner.Name, key)
            : NoteFailureAsync(partner.Name, key, response));
        return response;
    }

    private Task NoteFailureAsync(string connection, string key, OcpiResponse response)
    {
        const int Most = EmspModuleLimits.AuthorizeFailuresMax;
        if (_failures.AddOrUpdate((connection, key), 1, (_, count) => count + 1) % Most != 0)
        {
            return Task.CompletedTask;
        }

        string whose = key == ModuleIds.Tokens ? "" : $" to {key}";
        string why = response.IsSuccess ? "The response has no valid decision." : response.Why;
        return context.Problems.RaiseAsync(new OcpiProblem(
            connection, TokenAuthorizer.FailingProblem, key,
            $"At least {Most} authorization requests{whose} in a row failed. Whitelisted cards "
            + "are accepted unchecked, and other cards cannot charge. Have the authorize "
            + $"endpoint repaired. {why}"));
    }

    private Task NoteDecisionAsync(string connection, string key)
    {
        // The problem may be left from before a restart.
        bool mayBeListed = !_failures.TryGetValue((connection, key), out int count)
            || count >= EmspModuleLimits.AuthorizeFailuresMax;
        _failures[(connection, key)] = 0;
        return mayBeListed && context.Problems.List(connection, TokenAuthorizer.FailingProblem)
            .Exists(each => each.Key == key)
            ? context.Problems.ClearAsync(connection, TokenAuthorizer.FailingProblem, key)
            : Task.CompletedTask;
    }

    private sealed record Request(long SentAt, TimeSpan KeptFor, Task<OcpiResponse> Response);
}
