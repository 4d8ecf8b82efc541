/** The ways in which a Raft server can fail the check. Each has its own explanation among the messages. */
import type { Output, Server } from './lines.ts';

/** For each fault: its rule in the handout, if it has one, and the clause of the paper's Figure 2 that it goes against. */
export const FAULTS = {
  two_votes: ['R1', 'vote'],
  old_term: ['R2', 'term'],
  ignored_term: ['R2', 'adopt'],
  stale_vote: ['R2', 'stale'],
  stale_append: ['R2', 'stale'],
  never_stood: ['R3', 'majority'],
  few_votes: ['R3', 'majority'],
  lost_entry: ['R4', 'conflict'],
  behind: ['R5', 'up_to_date'],
  false_ack: ['R6', 'match'],
  match_index: ['R6', 'match_index'],
  false_log: ['R6', 'last_log'],
  false_prev: ['R7', 'append_only'],
  changed_entry: ['R7', 'append_only'],
  minority: ['R8', 'commit'],
  old_entry: ['R8', 'own_term'],
  early_apply: ['R8', 'follow'],
  wrong_command: ['R9', 'follow'],
  kept_conflict: ['R9', 'conflict'],
  apply_order: ['R9', 'apply'],
  invented: ['R9', 'command'],
  repeated: ['R9', 'command'],
  vote_timer: ['R10', 'timer'],
  append_timer: ['R10', 'timer'],
  no_timeout: [null, 'timer'],
  no_request: [null, 'stand'],
  same_term: [null, 'stand'],
  no_votes: [null, 'grant'],
  no_leader: [null, 'lead'],
  unsteady: [null, 'lead'],
  unsent: [null, 'send'],
  resent: [null, 'next_index'],
  unanswered: [null, 'answer'],
  wrongly_refused: [null, 'accept'],
  refused: [null, 'retry'],
  uncommitted: [null, 'advance'],
  unapplied: [null, 'catch_up'],
  endless: [null, 'send'],
} as const;

export interface Fault {
  readonly kind: keyof typeof FAULTS;
  readonly server: Server;
  /** The values that fill in the fault's explanation. */
  readonly facts: Readonly<Record<string, string | number>>;
  /** The message that breaks the rule, if one does. */
  readonly message?: Output['send'][number];
}

export const ruleOfFault = ({ kind }: Fault): string | null => FAULTS[kind][0];

export const isAboutTimers = (fault: Fault): boolean => ruleOfFault(fault) === 'R10';

export const isAboutElections = (fault: Fault): boolean => ['R1', 'R2', 'R3'].includes(ruleOfFault(fault) ?? '');

export const LOSSES = ['entry', 'vote', 'term'] as const;
export type StateLoss = (typeof LOSSES)[number];

/** For each fault that lost state can cause, what the server would have lost. */
export const LOSS_BY_FAULT: Partial<Record<Fault['kind'], StateLoss>> = {
  two_votes: 'vote',
  old_term: 'term',
  stale_vote: 'term',
  stale_append: 'term',
  lost_entry: 'entry',
  behind: 'entry',
};

export const mayBeFromLostState = ({ kind }: Fault): boolean => kind in LOSS_BY_FAULT;
