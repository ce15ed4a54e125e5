using System.Text.Json.Serialization;
using Tomada.Primitives;
using static System.Text.Json.Serialization.JsonIgnoreCondition;

namespace Tomada.Api.Control;

/// <summary>The results of the node's health checks.</summary>
/// <param name="Company">This node's company.</param>
/// <param name="Started">Whether the node has entered its network and serves all its APIs. Until
/// then, only some checks run.</param>
/// <param name="Ready">Whether the node has started and follows a network that can decide.</param>
/// <param name="Problems">Every current problem, the critical ones first.</param>
/// <param name="Checks">Every check with its result.</param>
/// <param name="Changes">The latest beginnings and ends of problems, oldest first. They are lost
/// when the node restarts.</param>
public sealed record HealthAnswer(
    string Company,
    bool Started,
    bool Ready,
    HealthProblemAnswer[] Problems,
    HealthCheckAnswer[] Checks,
    HealthChangeAnswer[] Changes);

/// <summary>A problem that a health check has found.</summary>
/// <param name="Code">The check's stable code, such as `no-quorum`. The runbook has an entry for
/// each code.</param>
/// <param name="Subject">What it concerns, such as a company ID; empty for the whole node.</param>
/// <param name="Severity">`critical`, `warning` or `notice`. A notice is a task for staff, and the
/// node is healthy.</param>
/// <param name="Message">What is wrong and what to do. The wording may change between
/// releases.</param>
/// <param name="Since">When it was first reported.</param>
/// <param name="Link">The page of the staff app on which to resolve it.</param>
/// <param name="Action">For a task, what staff must do, such as `pay`. Later releases may add
/// actions.</param>
/// <param name="Partner">The other company in a task.</param>
/// <param name="Amount">The money at stake.</param>
/// <param name="Deadline">The time on the ledger clock by which to act.</param>
/// <param name="Count">The number of records in a task, such as sessions to review.</param>
public sealed record HealthProblemAnswer(
    string Code, string Subject, string Severity, string Message, string Since,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Link = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Action = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Partner = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] Money? Amount = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] Timestamp? Deadline = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] int? Count = null)
{
    public const string Notice = "notice";
}

/// <summary>The result of one health check.</summary>
/// <param name="Code">The check's stable code.</param>
/// <param name="Severity">`critical`, `warning` or `notice`.</param>
/// <param name="Passed">Whether it finds no problem.</param>
/// <param name="IsSetUp">False for `backup-old` until the first backup, and for `shipping-behind`
/// while shipping is off. Such a check can pass although nothing is backed up.</param>
public sealed record HealthCheckAnswer(
    string Code, string Severity, bool Passed, bool IsSetUp = true);

/// <summary>The beginning or the end of a problem.</summary>
/// <param name="At">When it happened.</param>
/// <param name="Ended">True for an end, and false for a beginning.</param>
/// <param name="Problem">The problem.</param>
public sealed record HealthChangeAnswer(string At, bool Ended, HealthProblemAnswer Problem);
