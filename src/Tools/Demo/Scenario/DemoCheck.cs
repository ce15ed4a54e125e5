namespace Tomada.Demo.Scenario;

/// <summary>A result that the demo shows with a check mark, in the terminal and on its page.
/// </summary>
/// <param name="Criterion">The result.</param>
/// <param name="Page">The address of the explorer's page that shows the claim, such as "trips" and
/// an ID. It is empty if no page does.</param>
/// <param name="Values">Further measurements for the check's text in web/demo/checks.texts.ts.
/// </param>
internal sealed record DemoCheck(
    Criterion Criterion, string[] Page, params (string Name, double Value)[] Values);
