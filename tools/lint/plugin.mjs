// Wavetank's own rules for oxlint.

/** @typedef {Parameters<import("oxlint/plugins-dev").RuleTester["run"]>[1]} Rule */

/**
 * Playwright takes the promise of an async predicate for a truthy result, so `waitForFunction` returns without polling.
 * @type {Rule}
 */
const noAsyncPredicate = {
  create: (context) => ({
    CallExpression({ callee, arguments: [predicate] }) {
      const method = callee.type === "MemberExpression" ? callee.property : callee;
      if (method.type !== "Identifier" || method.name !== "waitForFunction" || !predicate) return;

      /** @type {{ type: string, async?: boolean } | null | undefined} */
      let definition = predicate;
      if (predicate.type === "Identifier") {
        const { references } = context.sourceCode.getScope(predicate);
        const node = references.find(({ identifier }) => identifier === predicate)?.resolved?.defs.find(({ type }) => type !== "Parameter")?.node;
        definition = node?.type === "VariableDeclarator" ? node.init : node;
      }
      if (definition?.async) {
        context.report({ node: predicate, message: "waitForFunction never polls an async predicate: call page.evaluate in a loop." });
      }
    },
  }),
};

export default { meta: { name: "wavetank" }, rules: { "no-async-predicate": noAsyncPredicate } };
