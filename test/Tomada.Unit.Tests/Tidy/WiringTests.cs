using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Tomada.Node.Hosting;

namespace Tomada.Tidy.Tests;

/// <summary>Keeps tests and simulations on the wiring that production uses.</summary>
public class WiringTests
{
    private const int CallbacksMax = 10;

    private static readonly string[] s_transactions =
    [
        "ProposeTrip", "CancelTrip", "SnoozeTrip", "ExtendLeg", "AnswerLeg", "AcceptLegs",
        "MoveLeg", "BreakLeg", "UseLeg",
    ];

    [Theory]
    [InlineData("Tomada.Node.Devices", false)]
    [InlineData("Tomada.Node.Ocpi", false)]
    [InlineData("Tomada.Ocpp", false)]
    [InlineData("Tomada.Node.Roaming", true)]
    public void No_adapter_creates_a_transaction_of_a_reservation(string assembly, bool isKeeper)
    {
        using PEReader file = new(File.OpenRead(Assembly.Load(assembly).Location));
        MetadataReader code = file.GetMetadataReader();
        string[] created =
        [
            .. from member in code.MemberReferences.Select(code.GetMemberReference)
               where member.Parent.Kind == HandleKind.TypeReference
               let parent = code.GetTypeReference((TypeReferenceHandle)member.Parent)
               let type = code.GetString(parent.Name)
               where type == "ReservationPolicy"
                   || (s_transactions.Contains(type) && code.GetString(member.Name) == ".ctor")
               select type,
        ];

        // The project of the keeper and the trip service shows that the search finds them.
        Assert.True(created.Length > 0 == isKeeper, string.Join(", ", created));
    }

    /// <summary>A callback that is set later hides who depends on whom.</summary>
    [Fact]
    public void The_node_has_few_settable_callbacks()
    {
        string[] callbacks =
        [
            .. from name in Repository.Projects("src").Keys
               where name.StartsWith("Tomada.Node", StringComparison.Ordinal)
               from type in Assembly.Load(name).GetTypes()
               from property in type.GetTypeInfo().DeclaredProperties
               where property.PropertyType.IsSubclassOf(typeof(Delegate))
               where property.SetMethod is { IsPrivate: false } setter && !setter.ReturnParameter
                   .GetRequiredCustomModifiers().Contains(typeof(IsExternalInit))
               select $"{type.Name}.{property.Name}",
        ];
        Assert.True(callbacks.Length is > 0 and <= CallbacksMax, string.Join(", ", callbacks));
    }

    [Fact]
    public void A_node_has_every_table_of_the_simulation() =>
        Assert.Empty(BusinessServices.Tables.Except(NodeHost.Extensions));

    [Theory]
    [InlineData("EmspService|CpoService|DeviceHandlersOptions|ChargingModule|EmspModule")]
    // The listed files call one service directly, and connect it to no other.
    [InlineData("CardService", "CardWorld", "ShippingNode")]
    public void Only_one_class_constructs_the_business_services(
        string types, params string[] exceptions)
    {
        Regex construction = new($@"\bnew ({types})\b|\b({types}) \w+(\([^)]*\))? =>?\s+new\(");
        Faults.AssertNone(
            from folder in (string[])["src", "test", "bench"]
            from file in Repository.Files(folder, ".cs")
            let name = Path.GetFileNameWithoutExtension(file)
            where name != "BusinessServices" && !exceptions.Contains(name)
            let found = construction.Match(string.Join('\n', Repository.Lines(file)))
            where found.Success
            select $"{file} should use BusinessServices: {found.Value}");
    }
}
