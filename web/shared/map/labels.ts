// Draws the names of towns and roads where they cover neither each other nor a marker.
import { visible } from '../format';
import { pixelOf, type Frame, type Spot } from './mercator';
import type { Palette } from './paint';
import type { Road, Town } from './tiles';

/** A rectangle, by its center and half of its width and height. */
interface Box extends Spot {
  dx: number;
  dy: number;
}

const font = 'Inter, system-ui, sans-serif';
const markerRadius = 15;
/** The least distance between two labels of one road, in pixels. */
const repeatDistance = 320;
/** A road number, such as BR-101 or A 5. */
const roadNumber = /^[A-Z]{1,4}[- ]?\d{1,4}$/;
/** The zoom level from which a road is named. */
const namedFrom = { highway: 7, primary: 10, secondary: 13, ferry: 13, street: 14.5 };

export class Labels {
  private readonly markers: Spot[];
  private readonly taken: Box[];

  constructor(
    private readonly context: CanvasRenderingContext2D,
    private readonly frame: Frame,
    private readonly colors: Palette,
    markers: Spot[],
  ) {
    this.markers = markers.map((spot) => pixelOf(spot, frame));
    this.taken = this.markers.map((at) => ({ ...at, dx: markerRadius, dy: markerRadius }));
    [context.textAlign, context.textBaseline] = ['center', 'middle'];
  }

  towns(towns: Town[]): void {
    // Each zoom level shows towns of a third of the size.
    const populationMin = 1_000_000 / 3 ** (this.frame.zoom - 4);
    for (const town of [...towns].sort((a, b) => b.population - a.population)) {
      if (town.population >= populationMin || this.frame.zoom >= 11) {
        this.town(town, town.population >= Math.max(50_000, 5 * populationMin));
      }
    }
  }

  roads(roads: Road[]): void {
    const placed = new Map<string, Spot[]>();
    for (const { kind, name, spots } of roads) {
      if (name === undefined || !(this.frame.zoom >= namedFrom[kind])) {
        continue;
      }
      const others = placed.get(name) ?? [];
      placed.set(name, others);
      this.road(visible(name), spots.map((spot) => pixelOf(spot, this.frame)), others);
    }
  }

  private town({ name, spot }: Town, isLarge: boolean): void {
    const { context, colors } = this;
    const text = visible(name.slice(0, 40));
    const { x, y } = pixelOf(spot, this.frame);
    context.font = isLarge ? `600 13.5px ${font}` : `500 11.5px ${font}`;
    const [dx, dy] = [context.measureText(text).width / 2 + 7, 10];
    const [far, side] = [markerRadius + dy + 1, markerRadius + dx + 1];
    // A name moves away from its town only to clear a marker that stands on it.
    const isCovered = this.markers.some((at) => Math.hypot(at.x - x, at.y - y) < markerRadius);
    const offsets = isCovered
      ? [[0, -far], [0, far], [side, 0], [-side, 0]] as const
      : [[0, -dy], [0, dy], [dx, 0], [-dx, 0]] as const;
    const box = offsets.map(([right, down]) => ({ x: x + right, y: y + down, dx, dy }))
      .find((each) => this.take(each));
    if (!box) {
      return;
    }
    this.write(text, box, isLarge ? colors.town : colors.village);
    if (this.frame.zoom < 11) {
      context.beginPath();
      context.arc(x, y, isLarge ? 2.6 : 1.9, 0, 2 * Math.PI);
      context.fill();
    }
  }

  /** Labels the straight stretches of a road that are long enough. */
  private road(text: string, pixels: Spot[], others: Spot[]): void {
    const { context, colors } = this;
    const isNumber = roadNumber.test(text);
    if (!isNumber && this.frame.zoom < namedFrom.secondary) {
      return;
    }
    context.font = isNumber ? `600 9.5px ${font}` : `500 11px ${font}`;
    const width = context.measureText(text).width + 8;
    for (const { at, angle } of stretches(pixels, width, isNumber)) {
      const dx = (Math.abs(Math.cos(angle)) * width) / 2 + 7;
      const dy = (Math.abs(Math.sin(angle)) * width) / 2 + 9;
      const isRepeat = others.some(({ x, y }) => Math.hypot(x - at.x, y - at.y) < repeatDistance);
      if (isRepeat || !this.take({ ...at, dx, dy })) {
        continue;
      }
      others.push(at);
      context.save();
      context.translate(at.x, at.y);
      context.rotate(angle);
      if (isNumber) {
        [context.fillStyle, context.strokeStyle] = [colors.land, colors.country];
        context.lineWidth = 1;
        context.fillRect(-width / 2, -7.5, width, 14);
        context.strokeRect(-width / 2, -7.5, width, 14);
      }
      this.write(text, { x: 0, y: 0 }, colors.street);
      context.restore();
    }
  }

  private write(text: string, { x, y }: Spot, color: string): void {
    const { context } = this;
    [context.strokeStyle, context.lineWidth, context.fillStyle] = [this.colors.land, 3, color];
    context.strokeText(text, x, y);
    context.fillText(text, x, y);
  }

  /** Reserves a rectangle, if it is on the canvas and free. */
  private take(box: Box): boolean {
    const { width, height } = this.frame;
    const isFree = box.x > 0 && box.x < width && box.y > 0 && box.y < height
      && this.taken.every(({ x, y, dx, dy }) =>
        Math.abs(x - box.x) >= dx + box.dx || Math.abs(y - box.y) >= dy + box.dy);
    if (isFree) {
      this.taken.push(box);
    }
    return isFree;
  }
}

/** Yields places for a label. A level label needs no straight stretch. */
function* stretches(pixels: Spot[], length: number, isLevel: boolean) {
  let start = 0;
  for (const [end, to] of pixels.entries()) {
    const from = pixels[start] ?? to;
    const [dx, dy] = [to.x - from.x, to.y - from.y];
    const chord = Math.hypot(dx, dy);
    if (chord < length) {
      continue;
    }
    const isStraight = pixels.slice(start, end)
      .every(({ x, y }) => Math.abs((x - from.x) * dy - (y - from.y) * dx) / chord < 4);
    const angle = isLevel ? 0 : Math.atan(dy / dx);
    if (isStraight) {
      const count = Math.ceil(chord / repeatDistance);
      for (let i = 0.5; i < count; i++) {
        yield { at: { x: from.x + (dx * i) / count, y: from.y + (dy * i) / count }, angle };
      }
    } else if (isLevel) {
      yield { at: to, angle };
    }
    start = isStraight ? end : Math.ceil((start + end) / 2);
  }
}
