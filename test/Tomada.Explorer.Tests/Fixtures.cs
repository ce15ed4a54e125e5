[assembly: AssemblyFixture(typeof(OneCompany))]
[assembly: FullCheck]
