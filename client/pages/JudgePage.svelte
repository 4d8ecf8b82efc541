<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { protocolIn } from '../../shared/engine/game/protocol-id.ts';
  import { replayOf } from '../replay/viewer/replay-part.ts';
  import { countMistakes } from '../replay/viewer/story.ts';
  import { namedCast } from '../ui/words/named-cast.ts';
  import { m } from '../platform/i18n/generated/messages.js';
  import { keeperOf } from '../replay/library/store-session.ts';
  import { library } from '../replay/library/library.ts';
  import Valley from './home/Valley.svelte';
  import Page from '../ui/parts/Page.svelte';
  import { goToReplay } from '../platform/browser/navigation.ts';
  import CaseCard from './CaseCard.svelte';
  import { JudgedFiles, type Case, type JudgedFile } from '../replay/judge/judged-files.svelte.ts';
  import DropZone from '../replay/judge/DropZone.svelte';
  import ExampleList from '../replay/judge/ExampleList.svelte';
  import { judgeInWorker } from '../replay/judge/judge-in-worker.ts';
  import { playableProtocols } from '../protocol.ts';
  import { recordErrorWords } from '../ui/words/by-id.ts';
  import { sentences } from '../ui/words/text.ts';

  const protocols = playableProtocols();
  // Most records are of the default protocol.
  onMount(() => protocolIn(protocols, {}).full.prefetch());

  const judge = judgeInWorker();
  const judgedFiles = new JudgedFiles(async (content) => {
    const judged = await judge(content);
    // The verdict is shown and announced in its protocol's words.
    if (judged.ok) await protocolIn(protocols, judged.verdict).full.load();
    return judged;
  });
  /** A function, so that the last announcement is translated again after a language switch. */
  let status = $state.raw<() => string>(() => '');
  let verdicts = $state<HTMLElement>();

  function take(submissions: readonly JudgedFile[]): void {
    void submit(submissions);
  }

  async function submit(submissions: readonly JudgedFile[]): Promise<void> {
    if (submissions.length === 0) return;
    const focused = document.activeElement;
    status = () => m.judging({ name: submissions.map(({ name }) => name).join(m.list_comma()) });
    const done = await judgedFiles.submit(submissions);
    status = () => sentences(done.map(announcement));
    await tick();
    const first = done[0];
    const heading = first && verdicts?.querySelector<HTMLElement>(`#case-${first.id}`);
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
    status = () => m.announce_away({ name });
    await tick();
    const next = judgedFiles.cases[place] ?? judgedFiles.cases.at(-1);
    verdicts?.querySelector<HTMLElement>(next ? `#case-${next.id}` : '#verdicts-heading')?.focus();
  }

  /** Stores the record in the library first, as for every replay. */
  async function replay(one: Case, fort?: number): Promise<void> {
    if (one.finding.state === 'judged') await goToReplay(await keeperOf(library)(one, one.finding), 0, fort);
  }

  async function clear(): Promise<void> {
    judgedFiles.clear();
    status = () => m.verdicts_none();
    await tick();
    verdicts?.querySelector<HTMLElement>('#verdicts-heading')?.focus();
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

<Page title={m.judge_title()}>
  <section class="hero" aria-labelledby="pitch">
    <Valley />
    <div class="pitch">
      <h1 id="pitch">{m.hero_heading()}</h1>
      <p>{m.hero_words()}</p>
      <DropZone onrecords={take} />
    </div>
  </section>

  <ExampleList onrecords={take} />

  <section class="verdicts page-body stack-5" aria-labelledby="verdicts-heading" bind:this={verdicts}>
    <header>
      <h2 class="heading-5" id="verdicts-heading" tabindex="-1">{m.verdicts_heading()}</h2>
      {#if judgedFiles.cases.length > 1}
        <button class="button plain" onclick={() => void clear()}>{m.verdicts_clear()}</button>
      {/if}
    </header>
    {#if judgedFiles.cases.length === 0}
      <p class="eyebrow">{m.verdicts_none()}</p>
    {/if}
    {#each judgedFiles.cases as one (one.id)}
      <CaseCard {one} onclose={() => void putAway(one)} onreplay={(fort?: number) => void replay(one, fort)} />
    {/each}
  </section>
  <p class="hidden" role="status" aria-live="polite">{status()}</p>
</Page>

<style>
  .hero {
    position: relative;
    display: grid;
    align-items: center;
    min-height: 37.5rem;
  }
  .hero > :global(.map) {
    position: absolute;
    inset: 0 0 auto;
    width: 100%;
    /* The height is fixed, however tall the drop zone grows. The map must not shift under the text. */
    height: 37.5rem;
    border-bottom: 1px solid var(--edge);
  }
  .pitch {
    position: relative;
    width: 26rem;
    margin-left: clamp(1.5rem, 4vw, 5rem);
    padding: 1.25rem 0;
    display: grid;
    gap: 1.1rem;
  }
  h1 {
    font: 700 2.5rem/1.14 var(--font-display);
    text-wrap: balance;
  }
  .pitch > p {
    max-width: 25.5rem;
    font-size: var(--text-3);
    line-height: 1.5;
    color: var(--ink-2);
  }
  .verdicts header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: var(--touch);
  }
  .verdicts > .eyebrow {
    max-width: 42rem;
    font-size: var(--text-3);
    line-height: var(--leading);
  }
  /* On a narrower page the text would cover the hill with the first flag. */
  @media (max-width: 1240px) {
    .hero {
      display: block;
      min-height: 0;
    }
    .hero > :global(.map) {
      position: static;
      height: clamp(11rem, 36vw, 23rem);
    }
    .pitch {
      width: auto;
      max-width: 46rem;
      margin: 0;
      padding: 1.25rem var(--s-5);
    }
    .pitch > p {
      max-width: none;
    }
  }
  @media (max-width: 900px) {
    .pitch {
      padding: 1.25rem 1rem;
      gap: 0.9rem;
    }
    h1 {
      font-size: 1.75rem;
    }
  }
</style>
