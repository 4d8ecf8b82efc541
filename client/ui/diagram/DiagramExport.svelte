<script lang="ts">
  import type { Filter } from '#shared/engine/diagram/filter.ts';
  import { mermaidText } from '#shared/engine/diagram/mermaid.ts';
  import { pictureOf, unitsForPrint, type Picture } from '#shared/engine/diagram/picture.ts';
  import { wholeViewport, type Viewport } from '#shared/engine/diagram/viewport.ts';
  import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
  import { m } from '#messages';
  import { language } from '../../platform/i18n/language.svelte.ts';
  import { saveFile } from '../../platform/browser/save-file.ts';
  import { viewerProtocol } from '../../protocol.ts';
  import { diagramPartOf } from './diagram-part.ts';
  import { mermaidWords, pictureWords, summaryWords } from './picture-words.ts';
  import { pngOf } from './png.ts';
  import { svgText } from './svg-text.ts';

  interface Props {
    index: SessionIndex;
    /** The name of the files, and the picture's title. */
    name: string;
    inView: () => Viewport | undefined;
    filter: Filter;
  }
  let { index, name, inView, filter }: Props = $props();

  const stem = $derived(name.replace(/\.(jsonl|json|txt)$/i, ''));

  const protocol = viewerProtocol();
  /** The exported file may be passed on, so it names seats and not players. */
  const part = $derived(diagramPartOf(protocol));
  let range = $state<'whole' | 'stretch'>('whole');
  let failed = $state(false);

  function drawing(): { readonly picture: Picture; readonly svg: string } {
    const game = index.drawing;
    const viewport = (range === 'stretch' ? inView() : undefined) ?? wholeViewport(game.time);
    const look = { moment: game.at, viewport, turned: false, units: unitsForPrint(viewport), filter };
    const picture = pictureOf(game, look, pictureWords(part));
    const caption = { title: `${m.diagram_title()}: ${name}`, words: summaryWords(part, game), lang: language.tag };
    return { picture, svg: svgText(part, picture, caption) };
  }

  function saveSvg(): void {
    saveFile(`${stem}.svg`, drawing().svg, 'image/svg+xml');
  }

  async function savePng(): Promise<void> {
    const { picture, svg } = drawing();
    const image = await pngOf(svg, picture);
    failed = image === null;
    if (image !== null) saveFile(`${stem}.png`, image, 'image/png');
  }

  function saveMermaid(): void {
    saveFile(`${stem}.mmd`, `${mermaidText(index.drawing, mermaidWords(part))}\n`, 'text/plain');
  }
</script>

<fieldset class="stack-1">
  <legend class="legend">{m.diagram_export()}</legend>
  <label class="option"><input type="radio" bind:group={range} value="whole" />{m.diagram_export_whole()}</label>
  <label class="option"><input type="radio" bind:group={range} value="stretch" />{m.diagram_export_stretch()}</label>
</fieldset>
<button class="button" onclick={saveSvg}>{m.diagram_export_svg()}</button>
<button class="button" onclick={savePng}>{m.diagram_export_png()}</button>
<button class="button" onclick={saveMermaid}>{m.diagram_export_mermaid()}</button>
<p class="no-gap" role="status">{failed ? m.diagram_export_failed() : ''}</p>
