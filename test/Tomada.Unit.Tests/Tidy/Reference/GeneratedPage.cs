namespace Tomada.Tidy.Tests.Reference;

/// <summary>A page of the manual with one part that is generated from the code.</summary>
internal static class GeneratedPage
{
    private const string Start = "<!-- generated -->\n";
    private const string End = "<!-- end generated -->\n";

    /// <summary>Compares the generated part with a text, or stores it if REWRITE=1.</summary>
    public static void AssertCurrent(string page, string text)
    {
        string path = Path.Combine(Repository.Root, page);
        string stored = File.ReadAllText(path);
        string[] parts = stored.Split([Start, End], StringSplitOptions.None);
        Assert.True(parts.Length == 3, $"{page} needs the lines {Start} and {End} once each.");
        string current = $"{parts[0]}{Start}\n{text.Trim()}\n\n{End}{parts[2]}";
        if (Environment.GetEnvironmentVariable("REWRITE") == "1")
        {
            File.WriteAllText(path, current);
            return;
        }

        Assert.True(stored == current, $"{page} is out of date. Run this test with REWRITE=1.");
    }
}
