/** Maps the game's terms to Paxos terms and to the papers' symbols. Each call reads the current language. */
import { m } from '#messages';

interface Term {
  readonly army: () => string;
  readonly paxos: () => string;
  /** In Paxos.tla and Voting.tla, and in Paxos Made Simple. */
  readonly symbol: string;
  readonly meaning: () => string;
}

export const GLOSSARY_TERMS: readonly Term[] = [
  { army: m.term_general, paxos: m.term_general_paxos, symbol: 'a ∈ Acceptor', meaning: m.term_general_means },
  { army: m.term_officer, paxos: m.term_officer_paxos, symbol: '—', meaning: m.term_officer_means },
  { army: m.term_learner, paxos: m.term_learner_paxos, symbol: '—', meaning: m.term_learner_means },
  { army: m.term_number, paxos: m.term_number_paxos, symbol: 'n, b ∈ Ballot', meaning: m.term_number_means },
  { army: m.term_time, paxos: m.term_time_paxos, symbol: 'v ∈ Value', meaning: m.term_time_means },
  { army: m.term_letter, paxos: m.term_letter_paxos, symbol: 'msgs', meaning: m.term_letter_means },
  { army: m.term_red, paxos: m.term_red_paxos, symbol: '—', meaning: m.term_red_means },
  {
    army: m.term_notebook,
    paxos: m.term_notebook_paxos,
    symbol: 'maxBal, maxVBal, maxVal',
    meaning: m.term_notebook_means,
  },
  { army: m.term_prepare, paxos: m.term_prepare_paxos, symbol: '1a', meaning: m.term_prepare_means },
  { army: m.term_promise, paxos: m.term_promise_paxos, symbol: '1b (mbal, mval)', meaning: m.term_promise_means },
  { army: m.term_accept, paxos: m.term_accept_paxos, symbol: '2a', meaning: m.term_accept_means },
  { army: m.term_accepted, paxos: m.term_accepted_paxos, symbol: '2b', meaning: m.term_accepted_means },
  { army: m.term_reject, paxos: m.term_reject_paxos, symbol: '—', meaning: m.term_reject_means },
  { army: m.term_majority, paxos: m.term_majority_paxos, symbol: 'Q ∈ Quorum', meaning: m.term_majority_means },
  { army: m.term_consensus, paxos: m.term_consensus_paxos, symbol: 'chosen', meaning: m.term_consensus_means },
  { army: m.term_announce, paxos: m.term_announce_paxos, symbol: '—', meaning: m.term_announce_means },
];
