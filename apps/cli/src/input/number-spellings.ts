/** A leading apostrophe is a spreadsheet's mark of a text. Groups of two digits are usual in India. */
const notationOf = (point: string, separator: string): RegExp => {
  const gap = `[${separator}\\s'’]`;
  const grouped = `[1-9]\\d{0,2}(?:${gap}\\d{2,3})*${gap}\\d{3}`;
  return new RegExp(`^'?([+-]?)(\\d+|${grouped})(?:[${point}](\\d*))?(?:e([+-]?\\d{1,2}))?$`, 'i');
};

const notations = [notationOf('.', ','), notationOf(',', '.')];

/**
 * The numbers that a text may stand for, each in one exact form. `1,042` has two readings, because the comma may mark
 * thousands or decimals.
 */
export const numbersSpeltBy = (text: string): string[] =>
  notations.flatMap((notation) => {
    const [, sign, whole, fraction = '', exponent = '0'] = notation.exec(text.trim()) ?? [];
    if (whole === undefined) return [];
    const digits = `${whole.replaceAll(/\D/g, '')}${fraction}`.replace(/^0+/, '');
    const significant = digits.replace(/0+$/, '');
    const power = Number(exponent) - fraction.length + digits.length - significant.length;
    return [digits === '' ? '0' : `${sign === '-' ? '-' : ''}${significant}e${power}`];
  });
