<script lang="ts">
  import { highlightedIn, type ShortlistEntry } from '#shared/class/meetings/discussion/discussion-views.ts';
  import { isPlayable } from '#shared/full-protocol.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { m } from '#messages';
  import { replayPartOf } from '#client/replay/viewer/replay-part.ts';
  import { namedCast } from '#client/ui/words/named-cast.ts';
  import { dashboardProtocols, type ClassPageProtocol } from '#client/class/base/class-protocols.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import OptionStamps from '#client/learning/questions/OptionStamps.svelte';
  import PositionView from '#client/learning/questions/PositionView.svelte';
  import Fitted from '#client/ui/parts/Fitted.svelte';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import { answerWords, explanationWords, questionWords } from '#client/learning/questions/words.ts';
  import { moverWords, originWords } from '#client/ui/words/discussion.ts';
  import { playedGameTitle } from '../../games/session-words.ts';
  import { sentences } from '#client/ui/words/text.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import AnswerSwitches from '#client/class/evidence/AnswerSwitches.svelte';
  import StepLayout from '../../rooms/StepLayout.svelte';
  import { LiveQuery } from '#client/class/base/fetched.svelte.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { momentsOfStep } from '#shared/class/meetings/agenda/agenda.ts';

  interface Props extends DashboardProps {
    protocol: ClassPageProtocol;
    onroom: (code: string) => void;
  }
  let { model, view, protocol, onroom }: Props = $props();

  const played = dashboardProtocols();
  const protocols = offeredProtocols();
  let showsAnswers = $state(false);

  const games = $derived(view.played.filter(({ gone, assignment }) => !gone && assignment === undefined).length);
  const fetched = new LiveQuery(
    () => model.request('shortlist', {}),
    () => (model.status.state === 'online' ? games : null),
  );
  const moments = $derived(fetched.answer?.moments ?? []);
  /** The server keeps the choice, so that the projector's clicker opens the same entry. */
  const sending = $derived(model.pending.flatMap(({ command }) => (command.type === 'show-shortlist' ? command : [])));
  const chosen = $derived(highlightedIn(moments, sending.at(-1)?.moment ?? view.highlight));

  const isDebrief = $derived(momentsOfStep(view.agenda.steps[view.agenda.at]).length > 0);

  function placeWords({ game, origin }: ShortlistEntry): string {
    return game === null || origin === null ? m.discuss_game_deleted() : playedGameTitle(view, origin.session);
  }

  /** Moments often share a reason or a concept, so the title also says where each one happened. */
  function titleOf(entry: ShortlistEntry): string {
    const { question, origin } = entry;
    const where = origin === null || origin.similar ? [] : [placeWords(entry), protocol.cast.label(origin.seat)];
    return [question.concept && conceptWords(question.concept), where.join(m.list_comma())].filter(Boolean).join(' · ');
  }

  function reasonWords(entry: ShortlistEntry): string {
    const { upset, origin, erring } = entry;
    if (origin?.similar) return m.discuss_why_similar({ place: placeWords(entry) });
    if (origin === null) return m.discuss_why_generated();
    if (upset === 'split' && origin.rule !== null) return m.discuss_why_split();
    if (upset !== null) return m.discuss_why_failed({ upset });
    if (origin.what === 'staged') return m.discuss_why_staged();
    if (origin.what === 'slow') return m.discuss_why_slow();
    if (origin.what === 'alone') return m.discuss_why_failed({ upset: 'alone' });
    if (origin.rule === null) return m.discuss_why_correct();
    return erring === 0 ? m.discuss_why_staged() : m.discuss_why_mistake({ count: erring });
  }
</script>

<StepLayout {model} {view} {onroom}>
  {#snippet actions()}<AnswerSwitches bind:showsAnswers />{/snippet}
  <div class="shortlist side-by-side">
    <div class="stack-2">
      <h3 class="heading-3" id="shortlist">{isDebrief ? m.discuss_included() : m.discuss_choose()}</h3>
      {#if fetched.refusal !== null}
        <Fault of={fetched.refusal} />
        <p><button class="button" onclick={() => void fetched.refresh()}>{m.keep_again()}</button></p>
      {:else if fetched.answer === null}
        <p class="muted" role="status">{m.discuss_searching()}</p>
      {/if}
      <div class="stack-1" role="radiogroup" aria-labelledby="shortlist">
        {#each moments as entry (entry.id)}
          {const { id, asked } = $derived(entry)}
          <label class="card">
            <input
              type="radio"
              name="moment"
              checked={id === chosen?.id}
              onchange={() => void model.teach({ type: 'show-shortlist', after: 0, moment: id })}
            />
            <span>
              <b>{titleOf(entry)}</b>
              {#if isPlayable(protocol)}<span class="muted small">{reasonWords(entry)}</span>{/if}
              {#if asked !== null && (asked.voters > 0 || asked.stage === 'revealed')}
                <span class="small">
                  {(asked.stage === 'revealed' ? m.discuss_done : m.discuss_begun)({ count: asked.voters })}
                </span>
              {/if}
            </span>
          </label>
        {/each}
      </div>
    </div>
    {#if chosen !== undefined}
      {const { question, origin, game } = $derived(chosen)}
      <section class="card pad-4 stack-2 breaks" aria-label={m.discuss_preview()}>
        {#if game !== null && !origin?.similar}
          {const part = $derived(replayPartOf(protocolIn(played, view.settings.room)))}
          {const { outcome } = $derived(
            part.summary(part.account(game.verdict, null), { cast: namedCast(protocol.cast) }),
          )}
          <p class="small muted">{outcome}</p>
        {/if}
        <h3 class="heading-3">{questionWords(protocols, question)}</h3>
        {#if showsAnswers}
          <p><b>{answerWords(protocols, question)}</b> {explanationWords(protocols, question)}</p>
          {#if origin !== null}
            <p class="small muted">{sentences([originWords(origin), !hidden.names && moverWords(origin, view)])}</p>
          {/if}
        {/if}
        <div class="position">
          <Fitted reflows>
            <div class="stack-2">
              {#key chosen.id}<PositionView {question} />{/key}
              <OptionStamps {question} key={showsAnswers ? question.key : undefined} lettered />
            </div>
          </Fitted>
        </div>
      </section>
    {/if}
  </div>
</StepLayout>

<style>
  @media (min-width: 62rem) {
    .shortlist {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    }
  }
  /* The options stay above the agenda's bar. */
  .position {
    height: max(24rem, 100dvh - 21.5rem);
    /* Its content is scaled down, and mustn't widen the card. */
    width: 0;
    min-width: 100%;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--s-3);
    padding: var(--s-2) var(--s-3);
    cursor: pointer;
  }
  label > span {
    display: grid;
  }
  label:has(:checked) {
    border-color: var(--ink);
    box-shadow: inset 0 0 0 1px var(--ink);
  }
</style>
