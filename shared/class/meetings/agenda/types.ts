/** The fields, commands and events of the current meeting's agenda. */
import type { Agenda, MeetingStep, PinnedScreen } from './agenda.ts';
import type { SchemeChoice } from '../../evidence/mark-pair.ts';
import type { MeetingKey } from '../meeting.ts';

export interface AgendaDeclaration {
  state: {
    readonly plan: Agenda;
  };
  commands:
    /**
     * Does nothing unless the class is at `from`, so a repeated request takes one step. Going to the same step starts its
     * next games. Only the step that begins a meeting sets its `scheme`.
     */
    | (SchemeChoice & {
        readonly type: 'go';
        /** If the step is a march, each room shows its first night's picture before it starts. */
        readonly preview?: true;
        /** From this step on, the sitting's battles note which rules each student keeps. */
        readonly tracksRules?: true;
        readonly from: number;
        readonly to: number;
      })
    | { readonly type: 'slide'; readonly slide: number; readonly beat?: number }
    /** With a `protocol`, the meeting also changes to that protocol. */
    | {
        readonly type: 'set-steps';
        readonly meeting?: MeetingKey;
        readonly steps: readonly MeetingStep[];
        readonly protocol?: string;
        /** The digest of the steps that were edited. If the class has others by now, the command is refused. */
        readonly replaces?: string;
      }
    /** While it is on, and until the next step, no room starts its next night. */
    | { readonly type: 'hold-nights'; readonly on: boolean; readonly room?: string }
    /** Pins a screen to the projector. Null: the projector follows the agenda again. */
    | { readonly type: 'hold-wall'; readonly scene: PinnedScreen | null };
  events:
      /** The whole agenda. `step`: the current step's new index. */
      | (Pick<Agenda, 'steps' | 'idle' | 'startedAs'> & {
          readonly type: 'planned';
          readonly step?: number;
          readonly slide?: number;
        })
      /** The class goes to this step. `at`: when, in milliseconds since 1970. */
      | (Pick<Agenda, 'roads' | 'preview' | 'startedAs' | 'idle' | 'paused' | 'generator'> & {
          readonly type: 'stepped';
          readonly step: number;
          readonly at: number;
          readonly slide?: number;
          /** The class is back at the start, and nobody has done anything, so the meeting counts as not begun. */
          readonly afresh?: true;
          /** Always logged, because release 0.10.0 plays its ladder of missions at a step without it. */
          readonly campaign?: true;
          readonly tracksRules?: true;
        })
      | { readonly type: 'slide-shown'; readonly slide: number; readonly beat?: number }
      | { readonly type: 'nights-held'; readonly on: boolean; readonly room?: string }
      | { readonly type: 'recess-set'; readonly on: boolean }
      | { readonly type: 'wall-held'; readonly scene: Agenda['held'] };
}
