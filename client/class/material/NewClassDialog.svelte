<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { ClassFile } from '#shared/class/material/class-file.ts';
  import { LONGEST_TOPIC } from '#shared/class/meetings/meeting.ts';
  import { isLongPassphrase, MIN_PASSPHRASE_LENGTH } from '#shared/class/base/people.ts';
  import { tidyText } from '#shared/engine/room/names.ts';
  import { picturesIn } from '#shared/files/picture.ts';
  import { localTime } from '../../platform/browser/local-time.ts';
  import { goToDashboard } from '../../platform/browser/navigation.ts';
  import { m } from '#messages';
  import { recallClassNote } from '../../accounts/class-notes.ts';
  import { ownClasses } from '../../accounts/instructor-credentials.ts';
  import type { Failure } from '../../platform/net/retry-when-busy.ts';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import TextField from '../../ui/parts/TextField.svelte';
  import { dayWords, deadlineWords, fullDayWords } from '../../ui/words/dates.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import { plannedDay } from '../meetings/term.ts';
  import { classLinksIn, type ClassLink } from '../base/class-links.ts';
  import { dayOf, firstDay, firstMeeting, isDay, noonOn, shiftDatesTo, suggestedDay } from '../base/dates.ts';
  import { openClassWith } from './new-class.ts';
  import SignInToTeach from '../people/access/SignInToTeach.svelte';
  import Fault from '../../ui/parts/Fault.svelte';

  interface Props {
    title: string;
    file: ClassFile;
    from?: string;
    onclose: () => void;
  }
  let { title, file, from, onclose }: Props = $props();

  const uid = $props.id();
  const {
    material: { name: formerName = '', ...material },
    pictures,
  } = untrack(() => file);
  const first = firstDay(material);
  /** The time of the copied class's last meeting, so that the new term can begin after it. */
  const lastMeeting =
    untrack(() => from) === undefined
      ? 0
      : Math.max(0, ...material.meetings.flatMap(({ dates = [] }) => dates.map(({ at }) => Date.parse(at))));
  const links = untrack(() => classLinksIn(material, from));
  const contents = {
    meetings: material.meetings.length,
    homework: material.homework.length,
    lessons: material.lessons.length,
    pictures: picturesIn(material).length,
  };

  /** “My classes” would otherwise list two classes under one name. */
  const isTaken = formerName !== '' && ownClasses().some((code) => recallClassNote(code)?.name === formerName);
  let name = $state(isTaken ? m.material_copy_name({ name: formerName }) : formerName);
  let day = $state(first === null ? '' : suggestedDay(first, Math.max(Date.now(), lastMeeting)));
  let passphrase = $state('');
  /** Without a passphrase, the first press only shows a warning about the risk. */
  let isWarned = $state(false);
  /** The server's password. Null until the server has asked for it. */
  let password = $state<string | null>(null);
  let progress = $state<number | null>(null);
  let refusal = $state.raw<Failure | null>(null);
  let isChecked = $state(false);

  const moved = $derived(shiftDatesTo(material, isDay(day) ? day : null));
  const isShort = $derived(passphrase !== '' && !isLongPassphrase(passphrase));
  const calendar = $derived(
    [
      ...moved.meetings.flatMap((one, i) => {
        const at = plannedDay(one, null);
        const title = [m.term_meeting({ meeting: i + 1 }), one.topic].filter(Boolean).join(' · ');
        return at === null ? [] : { title, at, when: dayWords(at) };
      }),
      ...moved.homework.flatMap(({ title, until: at }, i) => {
        if (at === null) return [];
        return {
          title: title ?? m.term_homework({ number: i + 1 }),
          at,
          when: m.homework_due({ day: deadlineWords(at) }),
        };
      }),
    ].toSorted((a, b) => a.at - b.at),
  );

  function placeWords({ place }: ClassLink): string {
    if ('lesson' in place) return m.material_in_lesson(place);
    if ('homework' in place) return place.title ?? m.term_homework({ number: place.homework });
    return m.material_in_step(place);
  }

  async function create(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (progress !== null) return;
    isChecked = true;
    if (first !== null && !isDay(day)) return document.getElementById(`${uid}-day`)?.focus();
    if (isShort || (passphrase === '' && !isWarned)) {
      isWarned ||= passphrase === '';
      return document.getElementById(`${uid}-passphrase`)?.focus();
    }
    progress = 0;
    refusal = null;
    const tidy = tidyText(name, LONGEST_TOPIC);
    const named = { ...moved, ...(tidy && { name: tidy }) };
    const reply = await openClassWith(
      named,
      pictures,
      { password: password ?? '', passphrase },
      (share) => (progress = share),
    );
    if (reply.ok) {
      void goToDashboard(reply.code);
      return;
    }
    progress = null;
    refusal = reply;
    if (reply.code !== 'wrong-password') return;
    password ??= '';
    await tick();
    document.getElementById(`${uid}-password`)?.focus();
  }
</script>

<Dialog {title} {onclose} mayClose={() => progress === null}>
  <form class="stack-3" novalidate onsubmit={(event) => void create(event)}>
    <p><strong>{m.material_contents(contents)}</strong></p>
    <p class="muted">{m.material_new_words()}</p>
    <TextField label={m.material_name()} bind:value={name} maxlength={LONGEST_TOPIC} />
    {#if first !== null}
      <div class="stack-1">
        <TextField
          id="{uid}-day"
          type="date"
          max="9999-12-31"
          label={firstMeeting(material) === undefined ? m.material_first_date() : m.material_first_meeting()}
          note="{uid}-moves"
          error={isChecked && !isDay(day) ? m.material_no_day() : null}
          bind:value={day}
        />
        <p class="small quiet" id="{uid}-moves">
          {m.material_moves({ day: fullDayWords(noonOn(first)) })}
        </p>
        <p class="small bold no-gap" role="status">
          {isDay(day) && day < dayOf(localTime(Date.now())) ? m.material_past({ day: fullDayWords(noonOn(day)) }) : ''}
        </p>
      </div>
    {/if}
    <div class="stack-1">
      <TextField
        id="{uid}-passphrase"
        kind="password"
        label={m.material_passphrase({ least: MIN_PASSPHRASE_LENGTH })}
        note="{uid}-secures"
        error={isChecked && isShort ? m.refusal_short_passphrase({ least: MIN_PASSPHRASE_LENGTH }) : null}
        bind:value={passphrase}
        autocomplete="new-password"
      />
      <p class="small quiet" id="{uid}-secures">{m.material_passphrase_words()}</p>
      {#if isWarned && passphrase === ''}<p class="small bold" role="alert">{m.material_unsecured()}</p>{/if}
    </div>
    {#if links.length > 0}
      <div class="framed pad-4 stack-1 small breaks" role="group" aria-labelledby="{uid}-links">
        <p class="bold" id="{uid}-links">{m.material_links({ count: links.length })}</p>
        {#each links as link, i (i)}
          <p><bdi>{placeWords(link)}</bdi> · <bdi class="muted">{link.text}</bdi></p>
        {/each}
      </div>
    {/if}
    {#if password !== null}
      <TextField id="{uid}-password" kind="password" label={m.dashboard_password()} bind:value={password} />
    {/if}
    <Fault of={refusal && m.material_failed({ reason: refusalWords(refusal) })} />
    <p class="line-3">
      <button class="button primary" aria-disabled={progress !== null}>
        {isWarned && passphrase === '' ? m.material_create_unsecured() : m.material_create()}
      </button>
      {#if progress !== null}<progress value={progress} aria-label={m.dashboard_opening()}></progress>{/if}
    </p>
    <SignInToTeach {refusal} />
    {#if isDay(day) && calendar.length > 0}
      <ul class="small" aria-label={m.material_dates()}>
        {#each calendar as entry, i (i)}
          <li class="spread wrap-0-3 ruled breaks"><bdi>{entry.title}</bdi><span class="muted">{entry.when}</span></li>
        {/each}
      </ul>
    {/if}
  </form>
</Dialog>

<style>
  progress {
    flex: 1;
    accent-color: var(--ink);
  }
</style>
