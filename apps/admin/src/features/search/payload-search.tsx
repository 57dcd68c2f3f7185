import { formatFilter, parseFilter, type FilterPart, type PayloadMatch } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { showMarks } from '../../ui/text/direction-marks.js';
import { IsolatedText, UntrustedText } from '../../ui/text/text.js';
import './payload-search.css';
import '../../ui/forms/filters.css';

const isWordOrTag = ({ key }: FilterPart): boolean => key === '' || key === 'tag';

/** Offers to look in the payloads for the words and tags of a filter. */
export const PayloadSearchOffer = ({ q }: { readonly q: string }) => {
  const parts = parseFilter(q);
  const words = parts.filter(isWordOrTag).map(({ value }) => value);
  if (words.length === 0) return null;
  const inPayloads = formatFilter(
    parts.map((part) => (isWordOrTag(part) ? { ...part, key: 'payload' } : part)),
  );
  return (
    <p className="meant-threads">
      Payloads were not searched.
      <Link to="/tasks" search={{ q: inPayloads }}>
        Search payloads for <UntrustedText text={words.join(' ')} />
      </Link>
    </p>
  );
};

/** The part of a payload around a match. In a narrow cell the text before the match gives way. */
export const PayloadExcerpt = ({ match: { before, text, after } }: { readonly match: PayloadMatch }) => (
  <span className="payload-excerpt" title={showMarks(before + text + after)}>
    <span>
      <IsolatedText text={before} />
    </span>
    <mark>
      <IsolatedText text={text} />
    </mark>
    <span>
      <IsolatedText text={after} />
    </span>
  </span>
);
