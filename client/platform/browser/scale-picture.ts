/** Turns a pasted or dropped file into a picture that a class accepts. Drawing it anew also drops a photo's location. */
import { inspectPicture, PICTURE_LIMITS, type PictureFault, type PictureSize } from '#shared/files/picture.ts';
import { sizeFault } from '#shared/files/text-file.ts';
import { pictureFormatOf, isAnimated, type PictureFormat } from './picture-formats.ts';
import { backdropFor, BACKDROPS, shrink, type PixelTile } from './picture-pixels.ts';
import { nextTask } from './frame-queue.ts';

/** A small file can declare more pixels than a browser has memory for. */
const MAX_PIXELS = 210_000_000;

const SIDE = 1920;
/** Scaled down further than this, fine lines turn faint. */
const MAX_REDUCTION = 5;
/** A picture is read in squares of this side, because browsers limit a canvas's size. */
const TILE = 2048;

/** The first encoding that is small enough is used. PNG keeps a diagram sharp, but every phone in the room has to fetch it. */
const ENCODINGS = [
  { type: 'image/png', side: SIDE, bytes: 300_000 },
  { type: 'image/jpeg', side: SIDE, bytes: 500_000 },
  { type: 'image/jpeg', side: 1280, bytes: PICTURE_LIMITS.bytes },
  { type: 'image/jpeg', side: 800, bytes: PICTURE_LIMITS.bytes },
];
const QUALITY = 0.82;

/** How a picture differs from its file, in ways that the instructor should know of. */
export type PictureChange = 'still' | 'backdrop' | 'reduced';

interface Scaled {
  readonly picture: Blob;
  readonly changes: readonly PictureChange[];
}

/** A file that the browser can't draw is refused with its format, if that is known. */
export async function scalePicture(file: Blob): Promise<Scaled | PictureFault | PictureFormat> {
  if (sizeFault('picture', file.size) !== null) return 'picture-too-large';
  const bytes = new Uint8Array(await file.arrayBuffer());
  // Browsers would draw the first half of a truncated picture.
  const header = inspectPicture(bytes);
  if (header === 'picture-damaged') return header;
  if (typeof header === 'object' && header.width * header.height > MAX_PIXELS) return 'picture-too-large';
  // Without a type, the browser goes by the content. It knows more formats, such as WebP, but never guesses SVG.
  const image = await createImageBitmap(new Blob([bytes])).catch(() => null);
  if (image === null) return typeof header === 'object' ? 'picture-damaged' : (pictureFormatOf(bytes) ?? header);
  try {
    const { canvas, backdrop } = await redraw(image, SIDE);
    const changes: PictureChange[] = [];
    if (isAnimated(bytes)) changes.push('still');
    if (backdrop !== 'white') changes.push('backdrop');
    if (Math.max(image.width, image.height) > MAX_REDUCTION * SIDE) changes.push('reduced');
    for (const { type, side, bytes: most } of ENCODINGS) {
      const scaled = side === SIDE ? canvas : (await redraw(canvas, side)).canvas;
      const picture = await new Promise<Blob | null>((resolve) => {
        scaled.toBlob(resolve, type, QUALITY);
      });
      if (picture !== null && picture.size <= most) return { picture, changes };
    }
    return 'picture-too-large';
  } catch {
    // The browser ran out of memory.
    return 'picture-too-large';
  } finally {
    image.close();
  }
}

type Drawable = ImageBitmap | HTMLCanvasElement;

function newCanvas({ width, height }: PictureSize): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) throw new Error('No canvas is available.');
  return context;
}

async function* tilesOf(image: Drawable): AsyncGenerator<PixelTile> {
  const context = newCanvas({ width: TILE, height: TILE });
  for (let top = 0; top < image.height; top += TILE) {
    for (let left = 0; left < image.width; left += TILE) {
      const width = Math.min(TILE, image.width - left);
      const height = Math.min(TILE, image.height - top);
      context.clearRect(0, 0, TILE, TILE);
      context.drawImage(image, -left, -top);
      yield { left, top, width, height, data: context.getImageData(0, 0, width, height).data };
      // Lets the page respond to input between tiles.
      await nextTask();
    }
  }
}

/** The backdrop becomes part of the picture, which then looks the same in both themes. */
async function redraw(
  image: Drawable,
  side: number,
): Promise<{ canvas: HTMLCanvasElement; backdrop: keyof typeof BACKDROPS }> {
  const scale = Math.min(1, side / Math.max(image.width, image.height));
  const scaled = (length: number): number => Math.max(1, Math.round(length * scale));
  const pixels = await shrink(tilesOf(image), image, { width: scaled(image.width), height: scaled(image.height) });
  const backdrop = backdropFor(pixels);
  const context = newCanvas(pixels);
  context.putImageData(new ImageData(pixels.data, pixels.width), 0, 0);
  context.globalCompositeOperation = 'destination-over';
  context.fillStyle = BACKDROPS[backdrop];
  context.fillRect(0, 0, pixels.width, pixels.height);
  return { canvas: context.canvas, backdrop };
}
