<script lang="ts" module>
  import type { RecordView } from '#shared/class/people/records/records.ts';

  export interface LinkCard {
    readonly student: RecordView;
    readonly link: string;
  }
</script>

<script lang="ts">
  import { identifiersOf } from '#shared/class/people/roster/roster.ts';
  import { m } from '#messages';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import QrCode from '#client/ui/parts/QrCode.svelte';

  /** Cards to cut out, eight to a page. They appear only in print, where they replace the app. */
  let { code, cards }: { code: string; cards: readonly LinkCard[] } = $props();

  const PER_PAGE = 8;

  const pages = $derived(
    Array.from({ length: Math.ceil(cards.length / PER_PAGE) }, (_, i) => cards.slice(i * PER_PAGE, (i + 1) * PER_PAGE)),
  );

  function beforeApp(node: HTMLElement): () => void {
    document.body.prepend(node);
    return () => node.remove();
  }
</script>

<div hidden>
  <div class="link-cards print-only" {@attach beforeApp}>
    {#each pages as page, i (i)}
      <div class="page">
        {#each page as { student, link } (student.record)}
          <article>
            <QrCode text={link} label={m.student_link()} />
            <div>
              <p class={['name', { long: (student.name?.length ?? 0) > 30 }]}><bdi>{student.name}</bdi></p>
              <p>{identifiersOf(student)[0]}</p>
              <p class="bold">{m.class_title({ code: formatCode(code) })}</p>
              <p>{m.links_card()}</p>
            </div>
            <p class="address full-row">{link}</p>
          </article>
        {/each}
      </div>
    {/each}
  </div>
</div>

<style>
  @media print {
    :global(.link-cards ~ *) {
      display: none !important;
    }
  }
  /* Fits inside the margins of both A4 and Letter. */
  .page {
    display: grid;
    grid-template-columns: 91mm 91mm;
    grid-auto-rows: 62mm;
    justify-content: center;
    font-size: 0.75em;
    line-height: 1.25;
  }
  .page + .page {
    break-before: page;
  }
  article {
    display: grid;
    grid-template-columns: 40mm minmax(0, 1fr);
    align-content: center;
    align-items: center;
    gap: 1mm 2mm;
    padding: 3mm;
    border: 0.2mm dashed var(--line);
    overflow-wrap: anywhere;
  }
  article > div {
    display: grid;
    gap: 1.5mm;
  }
  .name {
    font: 700 1.5em / 1.15 var(--font-display);
  }
  .long {
    font-size: 1.05em;
  }
  .address {
    font: 0.82em / 1.25 monospace;
  }
</style>
