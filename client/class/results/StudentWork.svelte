<script lang="ts">
  import { grouped } from '../../../shared/class/collections.ts';
  import { splitInstanceId } from '../../../shared/engine/judge/instances.ts';
  import { conceptOfRule, type Concept } from '../../../shared/learning/questions/concepts.ts';
  import type { EvidenceView } from '../../../shared/wire/marks-view.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { LiveQuery } from '../../platform/net/fetched.svelte.ts';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import Fault from '../../ui/parts/Fault.svelte';
  import Fold from '../../ui/parts/Fold.svelte';
  import { conceptWords, ruleWords } from '../../ui/words/by-id.ts';
  import type { DashboardProps } from '../model/class-model.svelte.ts';
  import EvidenceList from './EvidenceList.svelte';
  import type { GridRow } from './row-order.ts';
  import type { RuleId } from '../../../shared/engine/game/verdict.ts';
  import { offeredProtocols } from '../../protocol.ts';

  /** One student's attempts in the running meeting, game by game. With a concept, it has only the attempts at that. */
  interface Props extends DashboardProps {
    student: GridRow;
    concept: Concept | undefined;
    /** The rules that they have broken in a game that is still on. */
    running: readonly RuleId[];
    onclose: () => void;
  }
  let { model, view, student, concept, running, onclose }: Props = $props();

  const protocols = offeredProtocols();
  const slips = $derived(running.filter((rule) => concept === undefined || conceptOfRule(protocols, rule) === concept));
  const work = new LiveQuery(
    () => model.request('evidence', { scope: { meeting: view.meeting }, who: student.record }),
    () => `${student.record} ${running.length}`,
  );
  const evidence = $derived(work.answer?.evidence.filter((one) => (concept ?? one.concept) === one.concept) ?? []);
  const games = $derived([
    ...grouped(evidence, ({ source }) => ['session' in source ? splitInstanceId(source.session).game : '']),
  ]);
  const isRight = ({ outcome }: EvidenceView): boolean => outcome === 'right';

  function gameWords(session: string): string {
    const game = view.played.findLast((one) => one.session === session);
    if (game === undefined) return m.concepts_questions();
    const { roomNumber, assignment } = game;
    const elsewhere = assignment === undefined ? m.discuss_closed_room() : m.term_homework({ number: assignment });
    const room = roomNumber ? m.desk_room({ number: roomNumber }) : elsewhere;
    const { battle, night } = game;
    if (battle !== undefined) return m.discuss_battle({ room, battle });
    return night === undefined ? room : m.discuss_night({ room, night });
  }
</script>

<Dialog
  title={[student.name ?? m.room_nameless(), concept && conceptWords(concept)].filter(Boolean).join(' · ')}
  {onclose}
>
  <Fault of={work.refusal} />
  {#each slips as rule (rule)}<p>{m.concepts_running({ mistake: ruleWords(rule, 'done') })}</p>{/each}
  {#each games as [session, some] (session)}
    {@const beside = m.marks_right_of({ right: some.filter(isRight).length, asked: some.length })}
    <Fold heading={gameWords(session)} {beside} open={!some.every(isRight)}>
      <EvidenceList evidence={some.toSorted((a, b) => Number(isRight(a)) - Number(isRight(b)))} isBare />
    </Fold>
  {:else}
    {#if work.refusal === null}<p class="quiet">{work.answer === null ? m.keep_coming() : m.concepts_waiting()}</p>{/if}
  {/each}
</Dialog>
