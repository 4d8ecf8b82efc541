<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { formatCode } from '../../net/credentials.ts';
  import { chosenHost, hostsFor } from '../../net/invite-address.ts';

  /** What the class is doing, and the class code for latecomers. */
  let { view, words }: { view: DeskView; words: string } = $props();

  const address = $derived(chosenHost(hostsFor(location, view.lan)));
</script>

<footer>
  <b class="breaks">{words}</b>
  <p>{m.wall_late({ address })} <strong>{formatCode(view.code)}</strong></p>
</footer>

<style>
  footer {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 2vw;
    min-width: 0;
    padding: 1.1vh 2.2vw;
    background: var(--valley-deep);
    color: var(--on-valley-2);
    font-size: 2.5vh;
  }
  b {
    color: var(--on-valley);
    font: 700 2.9vh / 1.3 var(--font-display);
  }
  p {
    min-width: 0;
    text-align: end;
  }
  strong {
    color: var(--lantern);
    font: 700 3.6vh / 1.2 var(--font-display);
    font-variant-numeric: lining-nums;
    letter-spacing: 0.04em;
    white-space: nowrap;
  }
</style>
