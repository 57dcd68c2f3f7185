const names = new Set(['TypeScript', 'Java', 'Python', 'curl', 'Command line']);

/**
 * Wraps consecutive sections that are named after languages. Their headings become the tabs, and keep their anchors.
 *
 * @param {import('vitepress').MarkdownRenderer} markdown
 */
export function languageTabs(markdown) {
  markdown.core.ruler.push('language-tabs', ({ tokens, Token }) => {
    /** @param {number} at @param {string} content */
    const insert = (at, content) =>
      tokens.splice(at, 0, Object.assign(new Token('html_block', '', 0), { content }));
    const headings = tokens.flatMap(({ type, tag }, start) =>
      type === 'heading_open' ? [{ tag, start }] : [],
    );
    const sections = headings
      .filter(({ start }) => names.has(tokens[start + 1]?.content ?? ''))
      .map(({ tag, start }) => ({
        tag,
        start,
        end: headings.find((next) => next.start > start && next.tag <= tag)?.start ?? tokens.length,
      }));
    // From the end, so that an insertion moves no position that is still needed.
    for (const { tag, start, end } of sections.toReversed()) {
      const isFirst = !sections.some((other) => other.tag === tag && other.end === start);
      const isLast = !sections.some((other) => other.tag === tag && other.start === end);
      if (isFirst && isLast) continue;
      insert(end, isLast ? '</section></div>' : '</section>');
      insert(start + 3, '<section>');
      // The outline marks a heading by its height on the page, which all tabs share.
      tokens[start]?.attrSet('class', 'ignore-header');
      if (!isFirst) continue;
      tokens[start]?.attrSet('aria-current', 'true');
      insert(start, '<div class="tabbed">');
    }
  });
}
