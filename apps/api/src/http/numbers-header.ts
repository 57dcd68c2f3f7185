import type { IncomingHttpHeaders } from 'node:http';
import { exactNumbers, numbersHeader } from '@spool/contracts';
import { validationFailed } from '../shared/spool-error.js';

/** Whether a request has `Spool-Numbers: exact`. Node joins the values of a repeated header with commas. */
export const asksForExactNumbers = ({ [numbersHeader]: given }: IncomingHttpHeaders): boolean =>
  typeof given === 'string' &&
  (given === exactNumbers || given.split(',').every((value) => value.trim().toLowerCase() === exactNumbers));

/** Throws `validation_failed` for an unknown `Spool-Numbers` value. Otherwise a typo could silently change numbers. */
export const checkNumbersHeader = (headers: IncomingHttpHeaders): void => {
  if (headers[numbersHeader] === undefined || asksForExactNumbers(headers)) return;
  const message = `Spool-Numbers must be "${exactNumbers}": send that value, or leave the header out.`;
  throw validationFailed([{ path: `/headers/${numbersHeader}`, message }]);
};
