/**
 * The README's moving picture: some players' screens side by side, with a list of captions. Like the other pictures, it is
 * saved only by `npm run screens -- manual`. Encoding it takes `img2webp`.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { test } from '../fixtures.ts';
import { FOLDER, isDrawing } from './picture.ts';

const FRAME_MS = 100;
/** The last frame of a scene stays for long enough to read it. */
const HOLD_MS = 2400;
/** The screens come to rest within this time after a scene's last move. */
const SETTLE_MS = 2000;
const SIZE = { width: 880, height: 540 };
const FONT = new URL(
  import.meta.resolve('@fontsource-variable/source-sans-3/files/source-sans-3-latin-wght-normal.woff2'),
);

export interface Scene {
  readonly caption: string;
  /** How many times faster than life the scene is shown. */
  readonly speed: number;
  /** What happens off camera before the scene begins. */
  readonly prepare?: () => Promise<unknown>;
  readonly play: () => Promise<unknown>;
}

interface Frame {
  readonly scene: Scene;
  /** A JPEG of each page, in base64. */
  readonly screens: readonly string[];
  readonly ms: number;
}

/** Plays the scenes in order, and saves what the pages showed as an animated WebP. */
export async function film(name: string, pages: readonly Page[], scenes: readonly Scene[]): Promise<void> {
  if (!isDrawing) {
    for (const scene of scenes) {
      await scene.prepare?.();
      await scene.play();
    }
    return;
  }
  const frames = await record(pages, scenes);
  const canvas = await pages[0].context().browser().newPage({ viewport: SIZE, deviceScaleFactor: 1 });
  for (const page of pages) await page.close();
  const inputs = [];
  for (const [i, frame] of frames.entries()) {
    const file = test.info().outputPath(`frame-${i}.png`);
    await canvas.setContent(htmlOf(frame, scenes));
    await canvas.screenshot({ path: file });
    inputs.push('-d', String(frame.ms), file);
  }
  execFileSync('img2webp', ['-min_size', '-lossy', '-q', '60', ...inputs, '-o', path.join(FOLDER, `${name}.webp`)]);
}

async function record(pages: readonly Page[], scenes: readonly Scene[]): Promise<readonly Frame[]> {
  const screens: string[] = [];
  for (const [i, page] of pages.entries()) {
    const { promise: hasFrame, resolve } = Promise.withResolvers();
    await page.screencast.start({
      size: page.viewportSize(),
      quality: 95,
      onFrame: ({ data }) => resolve((screens[i] = data.toString('base64'))),
    });
    await hasFrame;
  }
  const frames: Frame[] = [];
  for (const scene of scenes) {
    const shoot = (ms: number) => frames.push({ scene, screens: [...screens], ms });
    const hasChanged = () => screens.some((screen, i) => screen !== frames.at(-1)?.screens[i]);
    await scene.prepare?.();
    // Time in which nothing moves is left out, so a slow machine makes no longer a film.
    const camera = setInterval(() => hasChanged() && shoot(FRAME_MS), FRAME_MS * scene.speed);
    await scene.play();
    await pages[0].waitForTimeout(SETTLE_MS);
    clearInterval(camera);
    shoot(HOLD_MS);
  }
  return frames;
}

function htmlOf({ scene, screens }: Frame, scenes: readonly Scene[]): string {
  const captions = scenes.map((one) => `<li class="${one === scene ? 'current' : ''}">${one.caption}</li>`);
  const images = screens.map((data) => `<img src="data:image/jpeg;base64,${data}">`);
  return `<style>
    @font-face { font-family: Captions; font-weight: 200 900; src: url(data:font/woff2;base64,${readFileSync(FONT, 'base64')}); }
    body { display: flex; gap: 12px; height: ${SIZE.height - 24}px; margin: 12px; background: #ded0b3; }
    ol { display: flex; flex-direction: column; justify-content: space-between; margin: 0; padding: 0; list-style: none; }
    li { padding: 8px 12px; border-radius: 10px; color: #5c5140; font: 500 17px/1.2 Captions; }
    li.current { background: #1e2a47; color: #fff; }
    img { border-radius: 10px; box-shadow: 0 2px 8px #0005; }
  </style><ol>${captions.join('')}</ol>${images.join('')}`;
}
