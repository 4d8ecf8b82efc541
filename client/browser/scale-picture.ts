/** Turns a pasted or dropped file into a picture that a class accepts. Drawing it anew also drops a photo's location. */
import { inspectPicture, PICTURE_LIMITS, type PictureFault } from '../../shared/files/picture.ts';
import { sizeFault } from '../../shared/files/text-file.ts';

/** A small file can declare more pixels than a browser has memory for. */
const MOST_PIXELS = 210_000_000;

/** The first that is small enough is taken. PNG keeps a diagram sharp, but every phone in the room has to fetch it. */
const ENCODINGS = [
  { type: 'image/png', side: 1920, bytes: 300_000 },
  { type: 'image/jpeg', side: 1920, bytes: 500_000 },
  { type: 'image/jpeg', side: 1280, bytes: PICTURE_LIMITS.bytes },
  { type: 'image/jpeg', side: 800, bytes: PICTURE_LIMITS.bytes },
];
const QUALITY = 0.82;

export async function scalePicture(file: Blob): Promise<Blob | PictureFault> {
  if (sizeFault('picture', file.size) !== null) return 'picture-too-large';
  const bytes = new Uint8Array(await file.arrayBuffer());
  // Browsers would draw the first half of a truncated picture.
  const header = inspectPicture(bytes);
  if (header === 'picture-damaged') return header;
  if (typeof header === 'object' && header.width * header.height > MOST_PIXELS) return 'picture-too-large';
  // Without a type, the browser goes by the content. It knows more formats, such as WebP, but never guesses SVG.
  const image = await createImageBitmap(new Blob([bytes])).catch(() => null);
  if (image === null) return typeof header === 'object' ? 'picture-damaged' : header;
  try {
    for (const { type, side, bytes: most } of ENCODINGS) {
      const scaled = await encode(image, type, side);
      if (scaled !== null && scaled.size <= most) return scaled;
    }
    return 'picture-too-large';
  } finally {
    image.close();
  }
}

function encode(image: ImageBitmap, type: string, side: number): Promise<Blob | null> {
  const scale = Math.min(1, side / Math.max(image.width, image.height));
  const scaled = (length: number): number => Math.max(1, Math.round(length * scale));
  const [width, height] = [scaled(image.width), scaled(image.height)];
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d');
  if (context === null) return Promise.resolve(null);
  context.fillStyle = 'white';
  context.fillRect(0, 0, width, height);
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, width, height);
  return new Promise((resolve) => {
    canvas.toBlob(resolve, type, QUALITY);
  });
}
