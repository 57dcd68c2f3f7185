const longestUtf8PerCodeUnit = 3;
const beyondAscii = /[\u0080-\uFFFF]/;

/** Whether the surrogate at an index has its counterpart. */
const isSurrogatePair = (text: string, index: number): boolean => {
  const first = text.charCodeAt(index) < 0xdc00 ? index : index - 1;
  const high = text.charCodeAt(first);
  const low = text.charCodeAt(first + 1);
  return high >= 0xd800 && high < 0xdc00 && low >= 0xdc00 && low < 0xe000;
};

/** The length of a text in UTF-8 bytes. A text that cannot exceed `enough` bytes is not counted exactly. */
export const utf8Bytes = (text: string, enough = 0): number => {
  if (text.length * longestUtf8PerCodeUnit <= enough || !beyondAscii.test(text)) return text.length;
  let bytes = text.length;
  for (let index = 0; index < text.length; index += 1) {
    const unit = text.charCodeAt(index);
    if (unit < 0x80) continue;
    // A pair of surrogates has four bytes: two for each.
    const isPaired = unit >= 0xd800 && unit < 0xe000 && isSurrogatePair(text, index);
    bytes += unit < 0x800 || isPaired ? 1 : 2;
  }
  return bytes;
};
