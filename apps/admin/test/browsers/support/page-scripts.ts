/** Scripts that run in the page. They are texts, because the tests have no types of a browser. */

/** Collects errors of the page's code and violations of the content security policy in `scriptErrors`. */
export const watchErrors = `(() => {
  window.scriptErrors = [];
  const note = (...parts) => scriptErrors.push(parts.join(' '));
  addEventListener('error', ({ message }) => note(message));
  addEventListener('unhandledrejection', ({ reason }) => note(reason));
  addEventListener('securitypolicyviolation', ({ blockedURI }) => note('The policy blocked', blockedURI));
  // React logs the errors that the console's error page catches.
  console.error = note;
})()`;

/** Whether the page has its code, its data and its fonts. It then lets the rows follow the window, and cut their names. */
export const isComplete = `(async () => {
  const isLoaded = () =>
    __TSR_ROUTER__.state.status === 'idle' &&
    document.fonts.status === 'loaded' &&
    document.querySelector('h1, h2') !== null &&
    document.querySelector('.mantine-Skeleton-root, [aria-busy="true"]') === null &&
    __TSR_ROUTER__.options.context.queryClient.isFetching({ predicate: ({ state }) => state.status === 'pending' }) === 0;
  for (let frame = 0; frame < 4 && isLoaded(); frame += 1) await new Promise(requestAnimationFrame);
  return isLoaded();
})()`;

/** A name, or the text of one element. */
export interface ShownText {
  readonly text: string;
  readonly isName: boolean;
  readonly isCut: boolean;
}

/** The texts of the page. A text is cut if a part of it has no size, or reaches beyond a box that does not scroll. */
export const readTexts = `(() => {
  const isClipped = (part, parent) => {
    let [scrollsX, scrollsY] = [false, false];
    for (let box = parent; box !== document.body; box = box.parentElement) {
      const { overflowX, overflowY, display, position } = getComputedStyle(box);
      if (display === 'inline' || display === 'contents') continue;
      const { left, right, bottom } = box.getBoundingClientRect();
      scrollsX ||= /auto|scroll/.test(overflowX);
      scrollsY ||= /auto|scroll/.test(overflowY);
      if (!scrollsX && overflowX !== 'visible' && (part.right > right + 0.5 || part.left < left - 0.5)) return true;
      // The box of a letter is higher than the letter.
      if (!scrollsY && overflowY !== 'visible' && part.bottom > bottom + 5) return true;
      if (position === 'fixed') break;
    }
    return false;
  };
  const texts = new Map();
  const nodes = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node; (node = nodes.nextNode()); ) {
    const parent = node.parentElement;
    if (node.data.trim() === '' || parent.closest('.screen-reader-only, select, textarea')) continue;
    const name = parent.closest('.name');
    const owner = name ?? parent;
    if (!owner.checkVisibility({ visibilityProperty: true })) continue;
    const range = new Range();
    range.selectNodeContents(node);
    const part = range.getBoundingClientRect();
    const isCut = texts.get(owner)?.isCut || part.width === 0 || isClipped(part, parent);
    texts.set(owner, { text: owner.textContent, isName: name !== null, isCut });
  }
  return [...texts.values()];
})()`;

/** Reads the texts while each letter is about 4 % wider. A text that is still whole has room to spare. */
export const readWiderTexts = `(() => {
  const wider = new CSSStyleSheet();
  wider.replaceSync('* { letter-spacing: 0.02em !important }');
  document.adoptedStyleSheets = [wider];
  const texts = ${readTexts};
  document.adoptedStyleSheets = [];
  return texts;
})()`;

/** The boxes that scroll sideways. A thread's strip and a block of code are meant to. */
export const findSidewaysScrolls = `[document.documentElement, ...document.querySelectorAll('body *')]
  .filter((box) => box.clientWidth > 0 && box.scrollWidth > box.clientWidth + 1)
  .filter((box) => box === document.documentElement || /auto|scroll/.test(getComputedStyle(box).overflowX))
  .filter((box) => !box.matches('.strip, pre'))
  .map((box) => box.localName + '.' + box.className)`;

/** The first visible element that matches a selector, and whose text or label contains a text. */
export const elementWith = (selector: string, text: string): string =>
  `[...document.querySelectorAll(${JSON.stringify(selector)})].find(
    (element) => element.checkVisibility() && (element.labels?.[0] ?? element).textContent.includes(${JSON.stringify(text)}),
  )`;

/** The box of an element, or null while the element is missing, disabled, moving or covered. */
export const boxOf = (element: string): string => `(async () => {
  const element = ${element};
  if (element === undefined || element.disabled) return null;
  element.scrollIntoView({ block: 'nearest' });
  const before = element.getBoundingClientRect();
  for (let frame = 0; frame < 2; frame += 1) await new Promise(requestAnimationFrame);
  const { x, y, width, height } = element.getBoundingClientRect();
  const isReachable = element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  return isReachable && x === before.x && y === before.y ? { x, y, width, height } : null;
})()`;
