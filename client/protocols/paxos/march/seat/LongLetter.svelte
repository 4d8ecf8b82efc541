<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Request } from '#shared/protocols/paxos/letters.ts';
  import type { PageAnswer } from '#shared/protocols/paxos/march/events.ts';
  import { atFort } from '#shared/protocols/paxos/march/header.ts';
  import type { PendingRequest } from '#shared/protocols/paxos/march/view.ts';
  import Notebook from '#client/ui/board/Notebook.svelte';
  import OpenLetter from '#client/ui/board/OpenLetter.svelte';
  import Stamp from '#client/ui/board/Stamp.svelte';
  import { m } from '#messages';
  import type { MoveDrafts } from '#client/game/seat/drafts.svelte.ts';
  import Panels from '#client/game/seat/Panels.svelte';
  import Row from '#client/game/seat/Row.svelte';
  import { ballotLabel, kindWords, pairSign } from '../../words/letters.ts';
  import { fortName } from '../../words/forts.ts';
  import type { MarchDeskState } from './at-desk.svelte.ts';

  /** A long letter on a general's desk. Its number is written once, and each page's report is picked by hand. */
  interface Props {
    at: MarchDeskState;
    /** The long letter's first page. */
    letter: Request;
    pages: readonly PendingRequest[];
    drafts: MoveDrafts;
    horse: Snippet;
    onanswer: (answers: readonly PageAnswer[]) => void;
  }
  let { at, letter, pages, drafts, horse, onanswer }: Props = $props();

  const { play, submission } = $derived(at);
  const { n } = $derived(letter);
  const isWritten = $derived(drafts.get(`${letter.id} promised`) !== undefined);
  const rows = $derived(
    pages.map(({ fort, letter: { id: re } }) => {
      const {
        notebook: { promised },
        acceptor: { accepted },
      } = atFort(play.view.pages, fort).view;
      return {
        fort,
        re,
        promised,
        accepted,
        name: fortName(play.header.march, fort),
        isEnclosed: drafts.get(`${re} report`) !== undefined,
      };
    }),
  );
  const reports = $derived(rows.filter(({ promised, accepted }) => promised <= n && accepted !== null));
  type Page = (typeof rows)[number];

  function toggle(draft: string): void {
    if (submission.pending) return;
    submission.dismiss();
    drafts.set({ [draft]: drafts.get(draft) === undefined ? 'accepted' : undefined });
  }

  const refusal = ({ fort, re, promised }: Page): PageAnswer => ({
    fort,
    re,
    entry: {},
    reply: { kind: 'reject', promised },
  });

  const promise = ({ fort, re, accepted, isEnclosed }: Page): PageAnswer => ({
    fort,
    re,
    entry: isWritten ? { promised: n } : {},
    reply: { kind: 'promise', accepted: isEnclosed ? accepted : null },
  });

  function grant(): void {
    if (rows.every(({ promised }) => promised > n)) submission.remind(m.march_long_all_barred);
    else onanswer(rows.map((page) => (page.promised > n ? refusal(page) : promise(page))));
  }
</script>

<div class="long">
  <Panels tall>
    <OpenLetter from={letter.from} kind={kindWords('prepare')} words={m.march_forts({ count: pages.length })}>
      <Row label={m.desk_write_row()} bare>
        <Stamp
          title={(isWritten ? m.desk_written : m.desk_write)({ entry: ballotLabel(n) })}
          label={m.desk_write_promised({ entry: ballotLabel(n) })}
          aria-keyshortcuts="W"
          pressed={isWritten}
          onpress={() => toggle(`${letter.id} promised`)}
        />
      </Row>
    </OpenLetter>
    <Notebook
      lines={[]}
      heading={
        reports.length > 0
          ? m.march_long_reported({ count: reports.filter((one) => one.isEnclosed).length, of: reports.length })
          : undefined
      }
    >
      <div class={['pages', { many: rows.length > 4 }]} role="group" aria-label={m.desk_enclose()}>
        {#each rows as { re, name, promised, accepted, isEnclosed } (re)}
          {#if promised <= n && accepted !== null}
            <Stamp
              title={name}
              detail={pairSign(accepted)}
              label={m.march_at({ fort: name, what: m.desk_enclose_label({ entry: pairSign(accepted) }) })}
              pressed={isEnclosed}
              onpress={() => toggle(`${re} report`)}
            />
          {:else}
            <p class={['small muted', { barred: promised > n }]}>
              <b>{name}</b>
              {promised > n ? m.march_long_barred({ n: promised }) : m.march_long_blank()}
            </p>
          {/if}
        {/each}
      </div>
    </Notebook>
  </Panels>
</div>
<Row label={m.desk_reply()} bare>
  {@render horse()}
  <Stamp title={m.stamp_promise()} aria-keyshortcuts="1" onpress={grant} />
  <Stamp title={m.stamp_refuse()} aria-keyshortcuts="2" onpress={() => onanswer(rows.map(refusal))} />
  <Stamp
    title={m.stamp_silence()}
    aria-keyshortcuts="3"
    onpress={() => onanswer(rows.map(({ fort, re }) => ({ fort, re, entry: {}, reply: null })))}
  />
</Row>

<style>
  .long > :global(div.tall) {
    grid-template-columns: minmax(0, 1fr) minmax(0, 2.8fr);
  }
  @media (max-width: 36rem) {
    /* The slip has room only for the sender's name. Its edge shows the army's colour, and the desk's line says what it asks. */
    .long :global(.sender :is(.badge, .kind)) {
      display: none;
    }
  }
  /* However many pages there are, the desk keeps its height. */
  .pages {
    display: grid;
    flex: 1;
    grid-auto-rows: minmax(0, 1fr);
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 2px;
    contain: size;
  }
  .many {
    grid-template-columns: repeat(4, minmax(0, 1fr));
    margin-inline: calc(2px - var(--s-2));
    letter-spacing: -0.06em;
    word-spacing: -0.1em;
  }
  .pages > :global(button.stamp) {
    min-width: 0;
    min-height: 0;
    letter-spacing: inherit;
    white-space: nowrap;
  }
  .many > :global(button.stamp) {
    border-width: 1px;
  }
  p {
    display: grid;
    align-content: center;
    border-bottom: 1px solid var(--ruling);
    line-height: 1.15;
    text-align: center;
  }
  b {
    font-family: var(--font-display);
  }
  .barred b {
    text-decoration: line-through;
  }
</style>
