using Microsoft.Playwright;
using Tomada.Node.Chain;

namespace Tomada.Explorer.Tests;

/// <summary>The explorer follows a node that decides new blocks.</summary>
public sealed class LiveUpdateTests(OneCompany company)
{
    [Fact]
    public async Task A_person_sees_new_blocks_opens_a_transaction_and_changes_the_language()
    {
        await using ExplorerBrowser browser = await ExplorerBrowser.OpenAsync();
        IPage page = browser.Page;

        // Other tests add blocks too, so block 1 may no longer be on the first page.
        TransactionResult before = await company.AddBlockAsync();
        await page.GotoAsync($"{company.Client.Address}#/blocks");
        await page.Locator($"a[href='#/blocks/{before.Height}']").First.WaitForAsync();
        await page.GetByText(
            "Live", new PageGetByTextOptions { Exact = true }).First.WaitForAsync();
        TransactionResult added = await company.AddBlockAsync();
        await page.Locator($"a[href='#/blocks/{added.Height}']").First.WaitForAsync();

        await page.GotoAsync($"{company.Client.Address}#/transactions");
        await page.Locator($"a[href='#/transactions/{added.Id}']").First.ClickAsync();
        await page.GetByRole(AriaRole.Heading, new PageGetByRoleOptions { Name = "PutLocation" })
            .Or(page.GetByText("PutLocation")).First.WaitForAsync();

        await browser.SpeakPortugueseAsync();
        await page.GetByRole(AriaRole.Link, new PageGetByRoleOptions { Name = "Transações" })
            .First.WaitForAsync();
        Assert.Equal("pt-BR", await page.Locator("html").GetAttributeAsync("lang"));
        Assert.Empty(browser.Errors);
    }
}
