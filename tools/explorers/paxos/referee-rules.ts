import { choosableValues } from '#shared/protocols/paxos/choosable.ts';
import { judgeGeneral } from '#shared/protocols/paxos/general-rules.ts';
import { judgeProposal } from '#shared/protocols/paxos/officer-rules.ts';

/** The referee's functions under test. They are an argument, so that a test can pass a faulty one. */
export interface RefereeRules {
  readonly judgeGeneral: typeof judgeGeneral;
  readonly judgeProposal: typeof judgeProposal;
  readonly choosable: typeof choosableValues;
}

export const REFEREE_RULES: RefereeRules = { judgeGeneral, judgeProposal, choosable: choosableValues };
