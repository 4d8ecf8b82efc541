<script lang="ts">
  import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import type { Practice } from '../lessons/practice.svelte.ts';
  import AnnounceForm from './AnnounceForm.svelte';
  import { blankFor, kindIn, kindOf, likelyKinds, type ComposeTexts, type Kind } from './compose-sheet.ts';
  import ComposeForm from './ComposeForm.svelte';
  import type { Correspondence } from './correspondence.svelte.ts';
  import KindChoice from './KindChoice.svelte';
  import { timesIn } from './rounds.ts';
  import type { PlayerGame, Submission } from '../player-game.ts';

  /** The card on which an officer writes. Its defaults come from the latest replies. */
  interface Props {
    play: PlayerGame;
    mail: Correspondence;
    submissionOf: (name: string) => Submission;
    practice: Practice;
    connected: boolean;
    paused: boolean;
    /** The next command that the rules or the lesson suggest; null if there is no suggestion. */
    wanted: PlayerCommand | null;
    /** The command is a scripted step of the lesson, not a decision. */
    told: boolean;
    /** The lesson leaves this decision to the player, who must also find the evidence for a claim. */
    decides: boolean;
    onsent: (command: PlayerCommand) => void;
  }
  let { play, mail, submissionOf, practice, connected, paused, wanted, told, decides, onsent }: Props = $props();

  const DRAFT = 'compose';

  const { armies } = $derived(play.header);
  /** The round that the letter builds on. That is the newest, unless the lesson asks for a proposal in another. */
  const round = $derived(
    mail.rounds.find(({ letter }) => wanted?.type === 'accept' && letter.kind === 'prepare' && letter.n === wanted.n) ??
      mail.rounds[0] ??
      null,
  );
  /** The lesson or the mission leaves the kind of move to the player. */
  const open = $derived(play.view.cue?.open === true || (play.header.mission !== undefined && round !== null && !told));
  const kept = $derived(mail.drafts.read<Partial<Record<keyof ComposeTexts, string>>>(DRAFT, {}));
  const announces = $derived(play.header.letters === 'announcements');
  const kind = $derived.by(() => {
    if (announces) return 'announce';
    return open && kept.kind === undefined ? null : kindIn({ kind: kept.kind ?? kindOf(wanted) ?? '' }, round);
  });
  /** Prefilled fields: the recipients, and the ballot number of a scripted prepare. */
  const given = $derived.by((): Partial<ComposeTexts> => {
    if (wanted === null || !('to' in wanted) || wanted.type !== kind) return {};
    const to = wanted.to.join(' ');
    // A number carries only one time, so a proposal that is sent again has nothing left to decide.
    if (wanted.type === 'accept' && play.view.proposer.accepts.has(wanted.n)) return { to, time: wanted.value };
    return told && wanted.type === 'prepare' ? { to, n: String(wanted.n) } : { to };
  });
  const blank = $derived(blankFor(kind, decides && kind === 'claim' ? null : round, armies));
  const texts = $derived({ ...blank, ...given, ...kept });
  const times = $derived.by(() => {
    const wish = play.header.wish === null ? [] : [play.header.wish];
    return [...new Set([...wish, ...(round === null ? [] : timesIn(round))])];
  });

  /** Saves the kind too, so that a started draft keeps its kind when letters arrive. */
  function write(changed: Partial<ComposeTexts>): void {
    mail.drafts.write(DRAFT, { kind: kind ?? '', ...kept, ...changed });
  }

  function sent(command: PlayerCommand): void {
    mail.drafts.drop(DRAFT);
    onsent(command);
  }
</script>

{#if !announces}
  <KindChoice
    {kind}
    likely={open ? ['prepare', 'accept', 'claim'] : likelyKinds(round)}
    onchange={(chosen: Kind) => write({ kind: chosen })}
  />
{/if}
{#if kind === 'announce'}
  <AnnounceForm {play} drafts={mail.drafts} submission={submissionOf('announce')} {connected} {paused} onsent={sent} />
{:else if kind !== null}
  {#key kind}
    <ComposeForm
      {play}
      {kind}
      {texts}
      {times}
      isOpened={mail.isOpened}
      submission={submissionOf(DRAFT)}
      {practice}
      {connected}
      {paused}
      onwrite={write}
      onsent={sent}
    />
  {/key}
{/if}
