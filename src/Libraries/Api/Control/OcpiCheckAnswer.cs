namespace Tomada.Api.Control;

/// <summary>Asks the node to check an OCPI connection.</summary>
/// <param name="Days">How many days of the backend's past CDRs to price. 0 prices none.</param>
public sealed record CheckOcpiRequest(int Days = 30);

/// <summary>One result of checking an OCPI connection.</summary>
/// <param name="Subject">What was checked, such as connection, cdrs or a tariff.</param>
/// <param name="Result">OK, WARNING or FAILED.</param>
/// <param name="Text">What was found, and what to do about it.</param>
public sealed record OcpiFindingAnswer(string Subject, string Result, string Text);

/// <summary>The results of checking an OCPI connection.</summary>
/// <param name="Name">The connection's name.</param>
/// <param name="IsReady">True if no check failed.</param>
/// <param name="Findings">The results, in the order of the checks.</param>
public sealed record OcpiCheckAnswer(string Name, bool IsReady, OcpiFindingAnswer[] Findings);
