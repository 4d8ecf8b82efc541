/** A plugin for both linters, which forbids packing several statements into one. */

/** @typedef {Parameters<import('eslint').SourceCode['getAncestors']>[0]} Node */

/** @type {(node: Node) => Node} */
function withoutCasts(node) {
  const isCast = ['TSAsExpression', 'TSSatisfiesExpression'].includes(node.type);
  return isCast && 'expression' in node ? withoutCasts(/** @type {Node} */ (node.expression)) : node;
}

/**
 * Svelte's runes pass their argument through.
 * @type {(node: Node) => Node}
 */
function withoutRune(node) {
  if (node.type !== 'CallExpression') return node;
  const rune = node.callee.type === 'MemberExpression' ? node.callee.object : node.callee;
  const isRune = rune.type === 'Identifier' && ['$state', '$derived'].includes(rune.name);
  return (isRune && node.arguments[0]) || node;
}

/**
 * The elements of an array literal, if they can be paired with those of a pattern.
 * @type {(node: Node) => readonly (Node | null)[] | null}
 */
function listIn(node) {
  const list = withoutCasts(withoutRune(node));
  const isList = list.type === 'ArrayExpression' && list.elements.every((one) => one?.type !== 'SpreadElement');
  return isList ? list.elements : null;
}

/** @type {import('eslint').Rule.RuleModule} */
const statements = {
  meta: {
    messages: {
      declaration: 'Declare each variable in a statement of its own.',
      assignment: 'Assign each variable in a statement of its own. Only a swap may assign two at once.',
      spread: 'Write the contents of this literal in its place.',
      returnVoid: 'Write the expression as a statement, and then return.',
    },
  },
  create(context) {
    /** @type {(nodes: readonly (Node | null)[]) => string} */
    const textOf = (nodes) => nodes.map((node) => node && context.sourceCode.getText(node)).join();
    return {
      VariableDeclarator(node) {
        if (node.id.type === 'ArrayPattern' && node.init && listIn(node.init))
          context.report({ node, messageId: 'declaration' });
      },
      AssignmentExpression(node) {
        const values = listIn(node.right);
        if (node.left.type !== 'ArrayPattern' || values === null) return;
        const isSwap = values.length === 2 && textOf(node.left.elements) === textOf(values.toReversed());
        if (!isSwap) context.report({ node, messageId: 'assignment' });
      },
      SpreadElement(node) {
        const literal = node.parent.type === 'ObjectExpression' ? 'ObjectExpression' : 'ArrayExpression';
        if (withoutCasts(node.argument).type === literal) context.report({ node, messageId: 'spread' });
      },
      ReturnStatement(node) {
        if (node.argument?.type === 'UnaryExpression' && node.argument.operator === 'void')
          context.report({ node, messageId: 'returnVoid' });
      },
    };
  },
};

export default { meta: { name: 'plain' }, rules: { statements } };
