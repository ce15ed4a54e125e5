// Groups points that would cover each other.
import Supercluster from 'supercluster';
import type { Bounds, Position } from './geo';

export const zoomMax = 18;

/** One point, or several that are shown as one. */
export interface Cluster {
  at: Position;
  /** Indexes into the positions, ascending. */
  members: number[];
  /** The zoom level at which they separate. Above `zoomMax`, they never do. */
  splitZoom: number;
}

export type FindClusters = (bounds: Bounds, zoom: number) => Cluster[];

/** Indexes the positions. Those within `radius` pixels form a cluster. */
export function clusterIndex(positions: readonly Position[], radius: number): FindClusters {
  const index = new Supercluster<{ member: number }>({ radius, extent: 256, maxZoom: zoomMax });
  index.load(positions.map(({ latitude, longitude }, member) => ({
    type: 'Feature',
    properties: { member },
    geometry: { type: 'Point', coordinates: [longitude, latitude] },
  })));
  return ({ west, south, east, north }, zoom) =>
    index.getClusters([west, south, east, north], Math.floor(zoom)).map((found) => {
      const [longitude = 0, latitude = 0] = found.geometry.coordinates;
      const at = { latitude, longitude };
      if (!('cluster' in found.properties)) {
        return { at, members: [found.properties.member], splitZoom: 0 };
      }
      const id = found.properties.cluster_id;
      const members = index.getLeaves(id, Infinity).map((leaf) => leaf.properties.member);
      members.sort((a, b) => a - b);
      return { at, members, splitZoom: index.getClusterExpansionZoom(id) };
    });
}
