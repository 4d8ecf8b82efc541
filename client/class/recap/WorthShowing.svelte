<script lang="ts">
  import type { GameMoment } from '#shared/class/meetings/agenda/agenda.ts';
  import { isSameMoment } from '#shared/class/meetings/discussion/open-discussion.ts';
  import type { RecapMoment } from '#shared/wire/recap-view.ts';
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { listed } from '../../ui/words/text.ts';
  import type { DashboardProps } from '../base/class-model.svelte.ts';
  import { hidden } from '../base/hidden.svelte.ts';
  import type { Debrief } from './model/debrief.svelte.ts';
  import IncludeBox from './IncludeBox.svelte';
  import MomentPreview from './MomentPreview.svelte';
  import MomentRow from './MomentRow.svelte';
  import { gameAt, targetOfMoment, type RecapTarget } from './model/target.ts';
  import type { RecapState } from './model/recap-state.svelte.ts';
  import { gameWords, markWords } from './model/words.ts';

  /** The moments that are most worth showing, and any others that the instructor has included in the debrief. */
  interface Props extends DashboardProps {
    shown: RecapState;
    debrief: Debrief;
    ongo: (target: RecapTarget) => void;
    onteach: () => void;
  }
  let { model, view, shown, debrief, ongo, onteach }: Props = $props();

  const uid = $props.id();
  const cast = useCast();
  const { recap } = $derived(shown);
  const added = $derived(
    debrief.moments.filter(
      (moment) => gameAt(recap, moment.session) && !recap.moments.some(({ origin }) => isSameMoment(origin, moment)),
    ),
  );
  const count = $derived(debrief.isNow && debrief.when === 'over' ? 0 : debrief.moments.length);
  let previewed = $state.raw<GameMoment | null>(null);

  function titleOf({ origin, concept, erring }: RecapMoment): string {
    const name = concept === null ? m.recap_added() : conceptWords(concept);
    if (hidden.outcomes) return name;
    return origin.rule === null ? m.recap_done_well({ name }) : m.recap_erring({ name, count: erring });
  }

  function wordsOf({ origin: { session, rule, what }, upset }: RecapMoment): string {
    if (hidden.outcomes || rule === null) return '';
    const kind = what === 'stopped' ? what : upset === null ? 'made' : 'decisive';
    return markWords(kind, rule, gameAt(recap, session)?.result);
  }

  function whereOf({ session, seat }: GameMoment, students?: readonly string[]): string {
    const game = gameAt(recap, session);
    const names = (students ?? game?.seats[seat] ?? []).flatMap((student) => shown.nameOf(student) ?? []);
    const who = names.length === 0 ? cast.sentence(cast.seat(seat)) : listed(names);
    return game === undefined ? who : `${who} · ${gameWords(game, session)}`;
  }

  async function showNow(): Promise<void> {
    await debrief.showNow();
    onteach();
  }
</script>

{#snippet row(moment: GameMoment, title: string, words: string, where: string)}
  {const target = $derived(targetOfMoment(moment))}
  {const isCurrent = $derived(shown.target?.session === target.session && shown.target.seq === target.seq)}
  <MomentRow {title} {words} {where} {isCurrent} onopen={() => ongo(target)}>
    <div class="acts">
      {#if debrief.isOffered}<IncludeBox {debrief} {moment} name={title} />{/if}
      <button
        class="bare-button text-button small"
        aria-haspopup="dialog"
        aria-label={m.keep_named({ what: m.recap_preview(), game: title })}
        onclick={() => (previewed = moment)}
      >
        {m.recap_preview()}
      </button>
    </div>
  </MomentRow>
{/snippet}

<section class="card" aria-labelledby={uid}>
  <h3 class="heading-3" id={uid}>{m.recap_worth_showing()}</h3>
  <ol>
    {#each recap.moments as one (one)}
      {@render row(one.origin, titleOf(one), wordsOf(one), whereOf(one.origin, one.origin.students))}
    {/each}
    {#each added as moment (`${moment.session} ${moment.seq}`)}
      {@render row(moment, m.recap_added(), '', whereOf(moment))}
    {/each}
  </ol>
  {#if debrief.isOffered}
    <footer class="row-2">
      <p class="small" role="status">
        {#if count === 0}
          {debrief.isNow ? m.recap_include_now() : m.recap_include_next({ meeting: debrief.meeting })}
        {:else}
          {const facts = $derived({ count, minutes: debrief.minutes, meeting: debrief.meeting, when: debrief.when })}
          <b>{debrief.isNow ? m.recap_included_now(facts) : m.recap_included_next(facts)}</b>
        {/if}
      </p>
      {#if debrief.isNow && count > 0 && debrief.when !== 'now' && view.agenda.games !== 'on'}
        <button class="button" onclick={() => void showNow()}>{m.recap_show_now()}</button>
      {:else if count > 0}
        <button class="button" onclick={onteach}>{m.recap_to_teach()}</button>
      {/if}
    </footer>
  {/if}
</section>
{#if previewed !== null}<MomentPreview {model} moment={previewed} onclose={() => (previewed = null)} />{/if}

<style>
  section {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    flex: 1;
    min-height: 0;
  }
  h3,
  footer {
    padding: var(--s-1) var(--s-3);
  }
  h3 {
    border-bottom: 1px solid var(--edge);
  }
  ol {
    overflow: auto;
  }
  footer {
    justify-content: space-between;
    border-top: 1px solid var(--edge);
    line-height: 1.25;
  }
  footer button {
    flex: none;
  }
  .acts {
    display: grid;
    justify-items: end;
    padding-right: var(--s-3);
  }
</style>
