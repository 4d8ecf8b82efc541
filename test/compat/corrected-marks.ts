/** The stored cells that today's rules mark differently, because they were wrong. Every other cell must stay as it was. */

/** By student and column: the understanding and participation that the cell has today, once its deadline has passed. */
const DEVICES_OF_0_11_0 = {
  // Work that waited counts where the student has no try.
  'Waiting Homework': { homework_15: [100, 100] },
  'Waiting Proven': { homework_16: [100, 100] },
  'Link Foreign': { meeting_6: [33, 100], homework_15: [33, 100] },
  // Taking part is pooled, and so is work with unlimited tries.
  'Admit Work': { meeting_6: [100, 100] },
  'Joined Chosen': { meeting_6: [100, 100] },
  'Later Retry': { meeting_6: [100, 100], meeting_7: [100, 100] },
  'Paired Worked': { meeting_6: [100, 100] },
  'Private Windows': { meeting_6: [100, 100] },
  'Paired Mastery': { homework_23: [100, 100] },
  // She began each homework under her name, and finished it on a device that waited under her ID.
  Eve: {
    homework_1: [50, 100],
    homework_2: [50, 100],
    homework_3: [50, 100],
    // Her own try is unfinished, and the homework is still open.
    homework_4: [null, null],
    homework_5: [0, 100],
    homework_6: [0, 100],
    homework_7: [100, 100],
    homework_8: [100, 100],
    homework_9: [100, 100],
  },
};

/** By the release's commit. */
export const CORRECTED_CELLS: Record<string, Record<string, Record<string, number[]>>> = {
  '30dc7ffe': DEVICES_OF_0_11_0,
};

/** The students whose waiting work now shows in their concepts' percentages, which are no marks. */
export const WITH_WAITING_WORK: Record<string, string[]> = {
  '30dc7ffe': ['Eve', 'Link Foreign', 'Waiting Homework', 'Waiting Proven', 'Waiting Repeat', 'Waiting Ticket'],
};

/** Concepts' percentages that were blank, because a week's homework didn't count while its student sat in the meeting. */
export const COUNTED_DURING_MEETING: Record<string, string[]> = {
  '30dc7ffe': ['homework_24, Zoe: voting'],
};

/**
 * Homework with hidden answers that was blank for everybody while another section, or one student with an extension, could still
 * answer. It now counts from each student's own deadline. By the release's commit and the day of the export.
 */
export const COUNTED_SOONER: Record<string, Record<string, string>> = {
  '02af0b03': { 'after the deadline': 'homework_13' },
  d7f3a428: { 'after the deadline': 'homework_13' },
  '060c0840': { 'after the deadline': 'homework_13' },
  '866c6201': { 'after the deadline': 'homework_16' },
  '86fd6c2f': { 'after the deadline': 'homework_16' },
  '83c3ec62': { 'after the deadline': 'homework_16' },
  '30dc7ffe': { 'before the deadline': 'homework_33', 'after the deadline': 'homework_25' },
};
