/** The parts of the dashboard, in order. */
export const TABS = ['teach', 'students', 'marks'] as const;
export type Tab = (typeof TABS)[number];
