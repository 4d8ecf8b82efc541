/** The dashboard and the alerts ask for what the server tells. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { newMetrics } from '#server/system/metrics.ts';

const FOLDER = path.join(import.meta.dirname, '../../../docs/monitoring');

test.each(['dashboard.json', 'alerts.yaml'])('%s uses only metrics that exist', async (name) => {
  const text = readFileSync(path.join(FOLDER, name), 'utf8');
  const metrics = newMetrics();
  metrics.commit.observe(1);
  metrics.publish.observe(1);
  const told = await metrics.registry.metrics();
  const wanted = new Set(text.match(/\b(three_armies|nodejs|process)_\w+/g));
  expect(wanted.size).toBeGreaterThan(2);
  for (const one of wanted) expect(told, one).toMatch(new RegExp(`^(# TYPE )?${one}\\b`, 'm'));
});
