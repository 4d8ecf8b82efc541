/** Settings as they arrive from a shell or from Compose's `.env`. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { configFrom } from '#server/config.ts';

const PASSED_BY_COMPOSE = parse(readFileSync('deploy/compose.settings.yaml', 'utf8')).services.server.environment;

function config(env) {
  const { trustsProxy, ...settings } = configFrom(env, '/');
  return { ...settings, trustsLoopback: trustsProxy('127.0.0.1', 0) };
}

test.each([...PASSED_BY_COMPOSE, 'PORT', 'HOST'])('an empty %s counts as unset', (name) => {
  expect(config({ [name]: '' })).toEqual(config({}));
});

test('an empty METRICS leaves /metrics off at a public address', () => {
  expect(config({ METRICS: '', PUBLIC_URL: 'https://paxos.example.org' }).metrics).toBe('off');
});

test('spaces and line ends around a value are ignored, except in the password', () => {
  const padded = { PORT: ' ', LOG_LEVEL: 'info\r', METRICS: ' all ', BASE: '/paxos ', LIMITS: ' ', TRUST_PROXY: ' ' };
  expect(config(padded)).toEqual(config({ LOG_LEVEL: 'info', METRICS: 'all', BASE: '/paxos' }));
  expect(config({ CLASS_PASSWORD: ' open sesame ' }).classPassword).toBe(' open sesame ');
});
