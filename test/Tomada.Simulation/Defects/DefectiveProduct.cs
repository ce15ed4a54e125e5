using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Tomada.Testing;

namespace Tomada.Simulation.Defects;

/// <summary>
/// The product with a planted defect: one of its projects is compiled from its changed source, and
/// everything that rests on that project is loaded once more, beside the sound one.
/// </summary>
internal sealed class DefectiveProduct(PlantedDefect planted)
{
    /// <summary>What the build imports everywhere (ImplicitUsings).</summary>
    private const string Usings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Threading;
        global using System.Threading.Tasks;
        """;

    private static readonly CSharpParseOptions s_language = new(LanguageVersion.CSharp14);

    private static readonly CSharpCompilationOptions s_options = new(
        OutputKind.DynamicallyLinkedLibrary,
        optimizationLevel: OptimizationLevel.Release,
        checkOverflow: true,
        nullableContextOptions: NullableContextOptions.Enable);

    private static readonly PortableExecutableReference[] s_libraries =
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
            .Split(Path.PathSeparator)
            .Select(each => MetadataReference.CreateFromFile(each)),
    ];

    private readonly ChangedProduct _product = new(planted.Project, Compile(planted));

    /// <inheritdoc cref="ChangedProduct.Of"/>
    public T Of<T>(T sound)
        where T : Delegate => _product.Of(sound);

    private static byte[] Compile(PlantedDefect defect)
    {
        Assembly sound = Assembly.Load(defect.Project);
        string friends = string.Concat(
            sound.GetCustomAttributes<InternalsVisibleToAttribute>().Select(each =>
                $"[assembly: {typeof(InternalsVisibleToAttribute)}(\"{each.AssemblyName}\")]\n"));
        CSharpCompilation compilation = CSharpCompilation.Create(
            defect.Project,
            [.. Sources(defect).Append(Usings).Append(friends).Select(Parse)],
            s_libraries.Where(each => each.FilePath != sound.Location),
            s_options);
        using MemoryStream compiled = new();
        Diagnostic[] errors =
        [
            .. compilation.Emit(compiled).Diagnostics
                .Where(each => each.Severity == DiagnosticSeverity.Error),
        ];
        return errors.Length == 0
            ? compiled.ToArray()
            : throw new InvalidOperationException(
                $"{defect.Name} does not compile:\n{string.Join('\n', (object[])errors)}");
    }

    private static SyntaxTree Parse(string source) =>
        CSharpSyntaxTree.ParseText(source, s_language);

    /// <summary>The project's files as they were built, with the defect in them.</summary>
    private static IEnumerable<string> Sources(PlantedDefect defect)
    {
        Assembly here = typeof(DefectiveProduct).Assembly;
        string folder = defect.Project + "/";
        HashSet<SourceChange> left = [.. defect.Changes];
        foreach (string name in here.GetManifestResourceNames().Where(each =>
            each.StartsWith(folder, StringComparison.Ordinal)))
        {
            using StreamReader reader = new(here.GetManifestResourceStream(name)!);
            string source = reader.ReadToEnd();
            foreach (SourceChange change in defect.Changes)
            {
                if (name == $"{folder}{change.File}.cs")
                {
                    source = change.In(source);
                    left.Remove(change);
                }
            }

            yield return source;
        }

        if (left.Count > 0)
        {
            throw new InvalidOperationException(
                $"{folder} has no {string.Join(", ", left.Select(each => each.File))}.cs");
        }
    }
}
