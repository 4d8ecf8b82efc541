<script lang="ts">
  import { tick } from 'svelte';
  import { protocolIn } from '../../shared/engine/game/protocol-id.ts';
  import { replayOf } from '../replay/viewer/replay-part.ts';
  import { countMistakes } from '../replay/viewer/story.ts';
  import { namedCast } from '../ui/words/named-cast.ts';
  import { m } from '../platform/i18n/generated/messages.js';
  import { keeperOf } from '../replay/library/store-session.ts';
  import { library } from '../replay/library/library.ts';
  import Fold from '../ui/parts/Fold.svelte';
  import { goToReplay } from '../platform/browser/navigation.ts';
  import CaseCard from './CaseCard.svelte';
  import { JudgedFiles, type Case, type JudgedFile, type Keep } from '../replay/judge/judged-files.svelte.ts';
  import DropZone from '../replay/judge/DropZone.svelte';
  import ExampleList from '../replay/judge/ExampleList.svelte';
  import { judgeInWorker } from '../replay/judge/judge-in-worker.ts';
  import { playableProtocols } from '../protocol.ts';
  import { recordErrorWords } from '../ui/words/by-id.ts';
  import { sentences } from '../ui/words/text.ts';

  interface Props {
    open: boolean;
    onstored: () => Promise<void>;
    /** Tells a screen reader. It takes a function, so that the words follow a language switch. */
    onsay: (words: () => string) => void;
  }
  /** Judges and stores the records that are chosen here, or dropped or pasted anywhere on the page, and shows their verdicts. */
  let { open = $bindable(), onstored, onsay }: Props = $props();

  const protocols = playableProtocols();

  const judge = judgeInWorker();
  const judgedFiles = new JudgedFiles(async (content) => {
    // Most records are of the default protocol.
    protocolIn(protocols, {}).full.prefetch();
    const judged = await judge(content);
    // The verdict is shown and announced in its protocol's words.
    if (judged.ok) await protocolIn(protocols, judged.verdict).full.load();
    return judged;
  });
  let root = $state<HTMLElement>();

  function take(submissions: readonly JudgedFile[]): void {
    void submit(submissions);
  }

  /** An example is stored under its bare name, by which the list finds its title in the reader's language. */
  const keepExample: Keep = ({ name, content }, judged) =>
    keeperOf(library, 'example')({ name: name.replace(/\.jsonl$/, ''), content }, judged);

  async function submit(submissions: readonly JudgedFile[], keep: Keep = keeperOf(library)): Promise<void> {
    if (submissions.length === 0) return;
    const focused = document.activeElement;
    onsay(() => m.judging({ name: submissions.map(({ name }) => name).join(m.list_comma()) }));
    const done = await judgedFiles.submit(submissions, keep);
    await onstored();
    onsay(() => sentences(done.map(announcement)));
    await tick();
    const first = done[0];
    const heading = first && root?.querySelector<HTMLElement>(`#case-${first.id}`);
    // Moves the focus only if the user has not moved it in the meantime.
    if (heading && (document.activeElement === focused || document.activeElement === document.body)) {
      heading.focus({ preventScroll: true });
      heading.closest('article')?.scrollIntoView({ block: 'start' });
    }
  }

  /** Removes a card. The focus moves to the next card, or to the heading. */
  async function putAway({ id, name }: Case): Promise<void> {
    const place = judgedFiles.cases.findIndex((one) => one.id === id);
    judgedFiles.putAway(id);
    onsay(() => m.announce_away({ name }));
    await tick();
    const next = judgedFiles.cases[place] ?? judgedFiles.cases.at(-1);
    root?.querySelector<HTMLElement>(next ? `#case-${next.id}` : 'summary')?.focus();
  }

  async function replay(one: Case, fort?: number): Promise<void> {
    if (one.finding.state !== 'judged') return;
    // The game may have been deleted from the list since.
    const id = (await library.find(one.finding.kept))?.card.id ?? (await keeperOf(library)(one, one.finding));
    await goToReplay(id, 0, fort);
  }

  async function clear(): Promise<void> {
    judgedFiles.clear();
    onsay(() => '');
    await tick();
    root?.querySelector<HTMLElement>('summary')?.focus();
  }

  function paste(event: ClipboardEvent): void {
    const into = event.target;
    if (into instanceof HTMLTextAreaElement || into instanceof HTMLInputElement) return;
    const files = [...(event.clipboardData?.files ?? [])];
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (files.length > 0) take(files.map((file) => ({ name: file.name, content: file })));
    else if (text.trim() !== '') take([{ name: m.pasted_name(), content: text }]);
  }

  /** The screen reader's announcement when a file has been judged, and its protocol has loaded. */
  function announcement({ name, finding }: Case): string {
    switch (finding.state) {
      case 'judging':
        return m.judging({ name });
      case 'judged': {
        const { verdict } = finding;
        const { cast, full } = protocolIn(protocols, verdict);
        if (!full.value) return m.judging({ name });
        const part = replayOf(full.value);
        const { headline, charges } = part.story(part.account(verdict, null), { cast: namedCast(cast) });
        const mistakes = m.verdict_mistakes({ count: countMistakes(charges) });
        return m.announce_verdict({ name, result: headline.words, mistakes });
      }
      case 'flawed':
        if (finding.flaw.line === 0) return m.announce_refused({ name, reason: recordErrorWords(finding.flaw) });
        return m.announce_flaw({ name, line: finding.flaw.line, reason: recordErrorWords(finding.flaw) });
      case 'failed':
        return m.announce_failed({ name });
    }
  }
</script>

<svelte:window onpaste={paste} />

<div class="stack-4" bind:this={root}>
  <Fold heading={m.library_add()} level={2} bind:open kept>
    <div class="sources">
      <DropZone onrecords={take} />
      <ExampleList onrecords={(examples: readonly JudgedFile[]) => void submit(examples, keepExample)} />
    </div>
  </Fold>
  {#if judgedFiles.cases.length > 0}
    <section class="stack-3" aria-labelledby="verdicts-heading">
      <header class="spread">
        <h2 class="heading-5" id="verdicts-heading">{m.verdicts_heading()}</h2>
        {#if judgedFiles.cases.length > 1}
          <button class="button plain" onclick={() => void clear()}>{m.verdicts_clear()}</button>
        {/if}
      </header>
      {#each judgedFiles.cases as one (one.id)}
        <CaseCard {one} onclose={() => void putAway(one)} onreplay={(fort?: number) => void replay(one, fort)} />
      {/each}
    </section>
  {/if}
</div>

<style>
  .sources {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 22rem), 1fr));
    gap: var(--s-4) var(--s-6);
    align-items: start;
  }
</style>
