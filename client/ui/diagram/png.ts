/** Converts an SVG to a PNG. The browser draws it on a canvas, at twice the page's resolution. */

/** Browsers' limits for a canvas: pixels on a side, and pixels in total. */
const SIDE = 16_000;
const AREA = 120_000_000;

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Pixels per unit: two, or fewer if the image would be too large. */
export function pngScaleOf({ width, height }: Size): number {
  return Math.min(2, SIDE / Math.max(width, height), Math.sqrt(AREA / (width * height)));
}

/** Null if the browser cannot make the image. */
export async function pngOf(svg: string, size: Size): Promise<Blob | null> {
  const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement('canvas');
    const scale = pngScaleOf(size);
    canvas.width = Math.round(size.width * scale);
    canvas.height = Math.round(size.height * scale);
    const context = canvas.getContext('2d');
    if (context === null) return null;
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return await new Promise((resolve) => canvas.toBlob(resolve, 'image/png'));
  } catch {
    // The image did not load, or the canvas is too large. The user can save the SVG instead.
    return null;
  } finally {
    URL.revokeObjectURL(url);
  }
}
