/** An invisible character that changes the direction of text, and can so make one name look like another. */
export const directionMark = /([\u061C\u200E\u200F\u202A-\u202E\u2066-\u2069])/u;

export const codePoint = (mark: string): string =>
  `U+${(mark.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;

/** A text with its direction marks as codes, for places without markup: a tooltip, the title of the window. */
export const showMarks = (text: string): string =>
  text
    .split(directionMark)
    .map((part, index) => (index % 2 === 0 ? part : `[${codePoint(part)}]`))
    .join('');
