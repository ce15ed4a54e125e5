// The vehicle models that a driver can plan with. The list is loaded on first use.
import type { Vehicle } from './contract';

let read: Promise<Vehicle[]> | undefined;

export function readVehicles(): Promise<Vehicle[]> {
  read ??= Promise.all([
    import('../../src/Core/Routing/DemoData/cars.json'),
    import('../../src/Core/Routing/CarData/models.json'),
  ]).then((files) =>
    files
      .flatMap((file) => file.default as Vehicle[])
      // The planner does not need the source of the figures.
      .map(({ source: _, ...vehicle }) => vehicle)
      .sort((one, other) => one.name.localeCompare(other.name)),
  );
  return read;
}
