[assembly: AssemblyFixture(typeof(OneCompany))]
