<script lang="ts">
  import { onMount } from 'svelte';
  import type { LaunchView } from '#shared/wire/lms-view.ts';
  import { m } from '#messages';
  import { recallOwnClass } from '../accounts/instructor-credentials.ts';
  import { continueLaunch, endLaunch, enterCourse } from '../accounts/launch.ts';
  import type { SignInOutcome, SignInWish } from '../accounts/student-requests.ts';
  import { connectCourse } from '../class/lms/connect-course.ts';
  import ConnectCourse from '../class/lms/ConnectCourse.svelte';
  import WasThisYou from '../class/people/student/WasThisYou.svelte';
  import { goToDashboard, replaceWithClass } from '../platform/browser/navigation.ts';
  import type { Failure } from '../platform/net/retry-when-busy.ts';
  import Fault from '../ui/parts/Fault.svelte';
  import Page from '../ui/parts/Page.svelte';
  import RoomNote from '../ui/parts/RoomNote.svelte';
  import { refusalWords } from '../ui/words/refusals.ts';

  /** Takes somebody from their course in an LMS to its class. Whoever the class doesn't know yet waits here for approval. */
  const ASK_AGAIN_MS = 4000;

  let launch = $state.raw<LaunchView | null>(null);
  let outcome = $state.raw<Exclude<SignInOutcome, 'done'> | null>(null);
  let refusal = $state.raw<Failure | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isClosed = false;

  async function enter(who: LaunchView, code: string, answer: Pick<SignInWish, 'mine'> = {}): Promise<void> {
    clearTimeout(timer);
    if (outcome !== 'waits') outcome = null;
    const next = await enterCourse(who, { code, again: outcome === 'waits', ...answer });
    if (isClosed) return;
    if (next === 'done') {
      // The next person at this computer mustn't find the proof.
      endLaunch();
      if (who.role === 'student') void replaceWithClass(code);
      else void goToDashboard(code, { replace: true });
      return;
    }
    // A lost connection doesn't end the wait.
    if (next === 'waits' || 'typed' in next || next.code !== 'offline' || outcome !== 'waits') outcome = next;
    if (outcome === 'waits') timer = setTimeout(() => void enter(who, code), ASK_AGAIN_MS);
  }

  async function start(): Promise<void> {
    const next = await continueLaunch();
    if (next !== null && 'ok' in next) outcome = next;
    else launch = next;
    if (launch?.code) await enter(launch, launch.code);
  }

  /** The owner's account is untied whenever their link is replaced. */
  async function claim(who: LaunchView, code: string): Promise<void> {
    refusal = await connectCourse(code, who.proof);
    if (refusal === null) await enter(who, code);
  }

  onMount(() => {
    void start();
    return () => {
      isClosed = true;
      clearTimeout(timer);
      endLaunch();
    };
  });
</script>

<Page title={launch?.title ?? m.lms_heading()}>
  {#if outcome !== null && outcome !== 'waits'}
    {#if 'ok' in outcome}
      <RoomNote heading={m.sign_in_failed()} words={refusalWords(outcome)} />
    {:else}
      <WasThisYou
        {...outcome}
        onanswer={(mine: boolean) => launch?.code && void enter(launch, launch.code, { mine })}
      />
    {/if}
  {:else if launch === null || (launch.code !== null && outcome === null)}
    <p class="muted waiting-note" role="status">{m.sign_in_checking()}</p>
  {:else if launch.role === 'student'}
    {#if launch.code === null}
      <RoomNote heading={m.lms_unconnected()} words={m.lms_unconnected_words({ title: launch.title })} />
    {:else}
      <RoomNote heading={m.sign_in_waits()} words={m.lms_student_waits({ name: launch.name })} />
    {/if}
  {:else if launch.code === null}
    <ConnectCourse {launch} />
  {:else}
    {const who = $derived(launch)}
    {const code = $derived(launch.code)}
    <RoomNote heading={m.lms_teacher_waits()} words={m.lms_teacher_waits_words({ title: who.title })}>
      {#if recallOwnClass(code) !== null}
        <button class="button primary" onclick={() => void claim(who, code)}>{m.lms_claim()}</button>
      {/if}
      <Fault of={refusal} />
    </RoomNote>
  {/if}
</Page>
