<!-- ./check measures the coverage of the product's assemblies only. -->
<Configuration>
  <CodeCoverage>
    <ModulePaths>
      <Include>
        <ModulePath>.*/tomada(\.Node)?(\.\w+)?\.dll$</ModulePath>
      </Include>
      <Exclude>
        <ModulePath>.*/Tomada\.(Faults|Simulation|Testing)\.dll$</ModulePath>
      </Exclude>
    </ModulePaths>
  </CodeCoverage>
</Configuration>
