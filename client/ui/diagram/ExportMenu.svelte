<script lang="ts">
  import { timeOf } from '../../../shared/engine/diagram/time-scale.ts';
  import { EVERYTHING, type Filter } from '../../../shared/engine/diagram/filter.ts';
  import { mermaidText } from '../../../shared/engine/diagram/mermaid.ts';
  import { pictureOf, unitsOf, type Picture } from '../../../shared/engine/diagram/picture.ts';
  import type { SpaceTime } from '../../../shared/engine/diagram/space-time.ts';
  import { wholeOf, type Viewport } from '../../../shared/engine/diagram/viewport.ts';
  import type { Setting } from '../../../shared/engine/game/header.ts';
  import type { JudgedEvent } from '../../../shared/engine/game/verdict.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { language } from '../../platform/i18n/language.svelte.ts';
  import { saveFile } from '../../platform/browser/save-file.ts';
  import Icon from '../parts/Icon.svelte';
  import { castHere } from '../parts/cast.ts';
  import { viewerProtocol } from '../../protocol.ts';
  import { diagramOf } from './diagram-part.ts';
  import { Drawing } from './drawing.ts';
  import { mermaidWords, pictureWords, summaryWords } from './picture-words.ts';
  import { pngOf } from './png.ts';
  import { svgText } from './svg-text.ts';

  interface Props {
    setting: Setting;
    session: string;
    seen: readonly JudgedEvent[];
    /** Game time: the end of what is drawn. */
    now: number;
    /** The name of the files, and the picture's title. */
    name: string;
    /** The viewport. Null if the whole game is in view. */
    stretch?: Viewport | null;
    filter?: Filter;
  }
  /** Exports the diagram as SVG, PNG or Mermaid text. */
  let { setting, session, seen, now, name, stretch = null, filter = EVERYTHING }: Props = $props();

  /** The name without the record's file extension. */
  const stem = $derived(name.replace(/\.(jsonl|json|txt)$/i, ''));

  const protocol = viewerProtocol();
  const here = castHere();
  const part = $derived(diagramOf(protocol, here.names));
  const id = $props.id();
  let range = $state<'whole' | 'stretch'>('whole');
  let failed = $state(false);

  function gameDrawn(): SpaceTime {
    return new Drawing(protocol).upTo(session, setting, seen);
  }

  function drawing(): { readonly picture: Picture; readonly svg: string } {
    const game = gameDrawn();
    const viewport = range === 'stretch' && stretch !== null ? stretch : wholeOf(timeOf(game, now));
    const look = { moment: now, viewport, turned: false, units: unitsOf(viewport), filter };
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
    saveFile(`${stem}.mmd`, `${mermaidText(gameDrawn(), mermaidWords(part))}\n`, 'text/plain');
  }
</script>

<button class="button" popovertarget="{id}-menu"><Icon name="save" /><span>{m.diagram_export()}</span></button>
<div class="menu floating" id="{id}-menu" popover>
  {#if stretch !== null}
    <fieldset>
      <legend class="muted">{m.diagram_export_what()}</legend>
      <label class="row-2"><input type="radio" bind:group={range} value="whole" />{m.diagram_export_whole()}</label>
      <label class="row-2"><input type="radio" bind:group={range} value="stretch" />{m.diagram_export_stretch()}</label>
    </fieldset>
  {/if}
  <button class="button" onclick={saveSvg}>{m.diagram_export_svg()}</button>
  <button class="button" onclick={savePng}>{m.diagram_export_png()}</button>
  <button class="button" onclick={saveMermaid}>{m.diagram_export_mermaid()}</button>
  <p class="no-gap" role="status">{failed ? m.diagram_export_failed() : ''}</p>
</div>

<style>
  .menu {
    position: fixed;
    /* WebKit would stretch a grid that is pinned to both edges. */
    inset: 50% auto auto 50%;
    translate: -50% -50%;
    display: grid;
    gap: var(--s-2);
    width: min(22rem, calc(100vw - 1rem));
    height: auto;
    max-height: calc(100dvh - 1rem);
    overflow: auto;
    margin: 0;
    padding: var(--s-4);
  }
  legend {
    padding: 0;
  }
  label {
    min-height: var(--touch);
  }
</style>
