<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MARK_KINDS, type MarkKind } from '#shared/class/base/columns.ts';
  import { HAS_SIGN_IN } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import type { Credential } from '#client/platform/net/credentials.ts';
  import Choice from '#client/ui/parts/Choice.svelte';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { rehearsalOf } from '#client/class/meetings/rehearsal/rehearsal.ts';
  import { positionWords, teacherName } from '#client/class/people/team/team-words.ts';
  import JoiningChoice from '#client/class/people/joining/JoiningChoice.svelte';
  import TeamCard from '#client/class/people/team/TeamCard.svelte';
  import NameField from '#client/class/base/parts/NameField.svelte';
  import CourseCard from '#client/class/lms/CourseCard.svelte';
  import NextTerm from '#client/class/material/NextTerm.svelte';
  import ClassLessons from '#client/class/meetings/lessons/ClassLessons.svelte';
  import DeleteClass from './DeleteClass.svelte';
  import OwnAccount from '#client/class/people/access/OwnAccount.svelte';
  import OwnLink from '#client/class/people/access/OwnLink.svelte';
  import Retention from './Retention.svelte';

  /** What is set once for a whole class. Each colleague sees the parts that their role may change. */
  interface Props extends DashboardProps {
    credential: Credential;
    oncredential: (credential: Credential) => void;
  }
  let { model, view, credential, oncredential }: Props = $props();

  const owns = $derived(model.may('owner') && rehearsalOf(view) === undefined);
</script>

{#snippet part(heading: string, content: Snippet)}
  <section class="card pad-4-5 stack-3 one-column">
    <h2 class="heading-4">{heading}</h2>
    <div class="stack-2">{@render content()}</div>
  </section>
{/snippet}

{#snippet role()}
  {#if view.you}
    <p class="bold breaks"><bdi>{teacherName(view, view.you.id)}</bdi> · {positionWords(view.you)}</p>
  {/if}
  {#if !model.may('owner')}<p class="muted">{m.settings_owner_only()}</p>{/if}
{/snippet}
{#snippet name()}
  <NameField
    label={m.meetings_class_name()}
    value={view.name ?? null}
    onsave={(text: string | null, seen: string | null) => model.teach({ type: 'name-class', name: text, seen })}
  />
  <p class="small muted">{m.settings_name_words()}</p>
{/snippet}
{#snippet joining()}<JoiningChoice {model} {view} />{/snippet}
{#snippet grading()}
  <Choice
    legend={m.marks_grade_by()}
    options={MARK_KINDS.map((mark) => [mark, markKindWords(mark), m.settings_grade_by_words()])}
    value={view.marking.gradeBy}
    onchange={(mark: MarkKind) => void model.teach({ type: 'grade-by', mark })}
  />
{/snippet}
{#snippet lessons()}<ClassLessons {model} {view} />{/snippet}
{#snippet nextTerm()}<NextTerm {model} {view} />{/snippet}
{#snippet link()}<OwnLink {credential} {view} {model} {oncredential} />{/snippet}
{#snippet account()}<OwnAccount {model} {credential} />{/snippet}
{#snippet course()}
  {#if view.course}<CourseCard {model} course={view.course} />{/if}
{/snippet}
{#snippet team()}<TeamCard {model} {view} />{/snippet}
{#snippet retention()}<Retention {model} {view} />{/snippet}
{#snippet deletion()}<DeleteClass {model} code={view.code} />{/snippet}

<div class="settings stack-3">
  {#if view.you}{@render part(m.settings_role(), role)}{/if}
  {#if model.may('co-instructor')}
    {@render part(m.settings_name(), name)}
    {@render part(m.settings_joining(), joining)}
    {@render part(m.dashboard_tab_marks(), grading)}
  {/if}
  {#if HAS_SIGN_IN && rehearsalOf(view) === undefined}{@render part(m.sign_in_title(), account)}{/if}
  {#if view.course}{@render part(m.lms_heading(), course)}{/if}
  {#if owns}
    {@render part(m.dashboard_access(), link)}
    {@render part(m.team_heading(), team)}
  {/if}
  {#if model.may('co-instructor')}
    {@render part(m.dashboard_lesson_own(), lessons)}
    {#if view.rehearsal === undefined}{@render part(m.material_heading(), nextTerm)}{/if}
    {@render part(m.keep_long_heading(), retention)}
  {/if}
  {#if owns}{@render part(m.delete_class_heading(), deletion)}{/if}
</div>

<style>
  .settings {
    width: min(100%, 68rem);
    margin: 0 auto;
  }
  @media (min-width: 62rem) {
    section {
      grid-template-columns: 14rem minmax(0, 1fr);
      align-items: start;
    }
  }
</style>
