import { expect, test } from 'vitest';
import { labelInName } from '#client/ui/words/label-in-name.ts';

test.each([
  [['Prepare', '#2'], 'Deliver prepare #2 to general 1', 'Deliver prepare #2 to general 1'],
  [['accept', '09:00'], 'Deliver accept #2 for 09:00', 'accept 09:00: Deliver accept #2 for 09:00'],
  [['Propose 06:00', 'yours'], 'Propose 06:00', 'Propose 06:00 yours'],
  [['#1'], 'Ask with #12', '#1: Ask with #12'],
  [['突袭'], '突袭将军 1', '突袭: 突袭将军 1'],
  [['', undefined, '★'], 'Best move', 'Best move'],
])('a control that shows %j and is labelled “%s” is named “%s”', (shown, label, name) => {
  expect(labelInName(shown, label)).toBe(name);
});
