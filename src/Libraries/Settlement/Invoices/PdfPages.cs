using System.Text;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Fonts.TrueType;
using UglyToad.PdfPig.Fonts.TrueType.Parser;
using UglyToad.PdfPig.Writer;

namespace Tomada.Settlement.Invoices;

/// <summary>A piece of text in a row. Positions are in points from the left margin.</summary>
internal sealed record PdfCell(string Text, double Left, double Width)
{
    public double Size { get; init; } = 9;

    public bool IsBold { get; init; }

    public bool IsGray { get; init; }

    public bool IsRight { get; init; }
}

/// <summary>Lays out rows of wrapped text on A4 pages, with an embedded font.</summary>
internal sealed class PdfPages : IDisposable
{
    public const double Width = 495;

    private const double Margin = 50;
    private const double Top = 792;
    private const double Bottom = 64;
    private const double Leading = 1.45;

    // Both weights of the font have the same characters.
    private static readonly Lazy<TrueTypeFont> s_font =
        new(() => Parse(Read("NotoSans-Regular.ttf")));

    private readonly PdfDocumentBuilder _document = new();
    private readonly List<PdfPageBuilder> _pages = [];
    private readonly HashSet<char> _letters = [];
    private readonly Font _regular;
    private readonly Font _bold;
    private double _y = Top;

    public PdfPages(string title)
    {
        _document.DocumentInformation.Title = title;
        _document.DocumentInformation.Producer = "Tomada";
        _regular = Load("NotoSans-Regular.ttf");
        _bold = Load("NotoSans-Bold.ttf");
        _pages.Add(_document.AddPage(PageSize.A4));
    }

    /// <summary>Draws the top of each further page, such as the heading of a table.</summary>
    public Action? OnNewPage { get; set; }

    public void Row(params PdfCell[] cells)
    {
        List<string>[] texts = [.. cells.Select(Wrap)];
        double height = cells.Zip(texts, (cell, lines) => lines.Count * cell.Size * Leading).Max();
        Reserve(height);
        foreach ((PdfCell cell, List<string> lines) in cells.Zip(texts))
        {
            for (int i = 0; i < lines.Count; i++)
            {
                Draw(_pages[^1], cell, lines[i], _y - (cell.Size * (1.1 + (i * Leading))));
            }
        }

        _y -= height;
    }

    public void Skip(double height) => _y -= height;

    /// <summary>Starts a new page unless this height fits on the current one.</summary>
    public void Reserve(double height)
    {
        if (_y - height < Bottom)
        {
            _pages.Add(_document.AddPage(PageSize.A4));
            _y = Top;
            OnNewPage?.Invoke();
        }
    }

    public void Rule(double left = 0)
    {
        _pages[^1].SetStrokeColor(190, 190, 190);
        _pages[^1].DrawLine(new(Margin + left, _y - 3), new(Margin + Width, _y - 3), 0.5);
        Skip(6);
    }

    /// <summary>Adds a footer to each page, from its number and the page count.</summary>
    public byte[] Finish(Func<int, int, string> footer)
    {
        foreach ((int index, PdfPageBuilder page) in _pages.Index())
        {
            PdfCell cell = new(footer(index + 1, _pages.Count), 0, Width)
            {
                Size = 8,
                IsGray = true,
                IsRight = true,
            };
            Draw(page, cell, Printable(cell), Bottom - 24);
        }

        return _document.Build();
    }

    public void Dispose() => _document.Dispose();

    /// <summary>Returns the first characters that a PDF with these texts could not show.</summary>
    public static string FindUnprintable(IEnumerable<string> texts)
    {
        Rune[] letters =
            [.. string.Concat(texts).EnumerateRunes().Where(each => !each.IsAscii).Distinct()];
        return string.Concat(letters.Where((each, i) => i >= InvoiceLimits.DetailLettersMax
            || !each.IsBmp
            || s_font.Value.WindowsUnicodeCMap.CharacterCodeToGlyphIndex(each.Value) == 0)
            .Take(10));
    }

    private static byte[] Read(string name)
    {
        using Stream resource = typeof(PdfPages).Assembly.GetManifestResourceStream(name)!;
        byte[] bytes = new byte[resource.Length];
        resource.ReadExactly(bytes);
        return bytes;
    }

    private static TrueTypeFont Parse(byte[] font) =>
        TrueTypeFontParser.Parse(new TrueTypeDataBytes(font));

    private Font Load(string name)
    {
        byte[] bytes = Read(name);
        return new(_document.AddTrueTypeFont(bytes), Parse(bytes));
    }

    private Font FontOf(PdfCell cell) => cell.IsBold ? _bold : _regular;

    private void Draw(PdfPageBuilder page, PdfCell cell, string text, double y)
    {
        if (text.Length == 0)
        {
            return;
        }

        byte shade = cell.IsGray ? (byte)90 : (byte)0;
        double x = Margin + cell.Left + (cell.IsRight ? cell.Width - Measure(cell, text) : 0);
        page.SetTextAndFillColor(shade, shade, shade);
        page.AddText(text, cell.Size, new PdfPoint(x, y), FontOf(cell).Added);
    }

    /// <summary>Marks the characters that the font lacks. Only a draft can have any.</summary>
    private string Printable(PdfCell cell) => string.Concat(cell.Text.Select(each =>
        each == '\n' || IsPrintable(each, FontOf(cell).Metrics) ? each : '?'));

    private bool IsPrintable(char letter, TrueTypeFont font) =>
        font.WindowsUnicodeCMap.CharacterCodeToGlyphIndex(letter) != 0
        && (char.IsAscii(letter) || _letters.Contains(letter)
            || (_letters.Count < InvoiceLimits.PdfLettersMax && _letters.Add(letter)));

    private double Measure(PdfCell cell, string text)
    {
        TrueTypeFont font = FontOf(cell).Metrics;
        return text.Sum(each => font.TryGetAdvanceWidth(each, out double x) ? x : 0)
            * cell.Size / font.GetUnitsPerEm();
    }

    /// <summary>Breaks at spaces, or within a word that is wider than the cell.</summary>
    private List<string> Wrap(PdfCell cell)
    {
        List<string> lines = [];
        foreach (string paragraph in Printable(cell).Split('\n'))
        {
            string rest = paragraph;
            while (Measure(cell, rest) > cell.Width)
            {
                int fits = 1;
                while (Measure(cell, rest[..(fits + 1)]) <= cell.Width)
                {
                    fits++;
                }

                int end = rest.LastIndexOf(' ', fits) is > 0 and var space ? space : fits;
                lines.Add(rest[..end]);
                rest = rest[end..].TrimStart();
            }

            lines.Add(rest);
        }

        return lines;
    }

    private sealed record Font(PdfDocumentBuilder.AddedFont Added, TrueTypeFont Metrics);
}
