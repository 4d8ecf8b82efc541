/** Every program that differs from one in textbook.js by a single dropped or inverted condition, or a dropped store. */
import { readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { parseAst } from 'vite';
import type { PaxosLabRole } from '#shared/protocols/paxos/programs/games.ts';

const SOURCE = readFileSync('test/support/programs/textbook.js', 'utf8');
const BOUNDARIES = { '<': '<=', '<=': '<', '>': '>=', '>=': '>' };

const textOf = ({ start, end }) => SOURCE.slice(start, end);
const isJunction = (node) => node.type === 'LogicalExpression' && node.operator !== '??';

function nodesIn(node) {
  if (typeof node !== 'object' || node === null) return [];
  return [...('type' in node ? [node] : []), ...Object.values(node).flatMap(nodesIn)];
}

/** The changes that a node gives rise to, as pairs of a node and its new text. */
function changesAt(node) {
  const conditions = node.type === 'IfStatement' ? [node.test] : isJunction(node) ? [node.left, node.right] : [];
  const changes = conditions.flatMap((one) => ['true', 'false', `!(${textOf(one)})`].map((text) => [one, text]));
  const boundary = node.type === 'BinaryExpression' && BOUNDARIES[node.operator];
  if (boundary) changes.push([node, `${textOf(node.left)} ${boundary} ${textOf(node.right)}`]);
  // Stores to memory, reads of stable storage, and stores to it.
  if (node.type === 'ExpressionStatement') changes.push([node, ';']);
  if (node.operator === '??') changes.push([node, textOf(node.right)]);
  if (node.type === 'Property' && node.key.name === 'store') changes.push([node, 'store: undefined']);
  return changes;
}

const mainOf = (role: PaxosLabRole) =>
  nodesIn(parseAst(SOURCE)).find(({ type, id }) => type === 'FunctionDeclaration' && id.name === role);

export const originalOf = (role: PaxosLabRole) => runInThisContext(`(${textOf(mainOf(role))})`);

export function mutantsOf(role: PaxosLabRole) {
  const main = mainOf(role);
  return nodesIn(main)
    .flatMap(changesAt)
    .map(([node, text]) => ({
      line: SOURCE.slice(0, node.start).split('\n').length,
      change: `${textOf(node)} → ${text}`,
      start: runInThisContext(`(${SOURCE.slice(main.start, node.start)}${text}${SOURCE.slice(node.end, main.end)})`),
    }));
}
