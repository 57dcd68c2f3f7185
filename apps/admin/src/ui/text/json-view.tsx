import { Button, Group, SegmentedControl } from '@mantine/core';
import { JsonText } from '@spool/client';
import { formatCount } from '@spool/contracts';
import { useMemo, useState, type ReactNode } from 'react';
import { CopyText } from '../buttons/buttons.js';
import { UntrustedBlock, VisibleText } from './text.js';
import './json-view.css';

const openLevels = 2;
const childrenPerPage = 100;

type Entry = readonly [name: string, value: unknown];

const entriesOf = (value: unknown): readonly Entry[] | null => {
  if (value instanceof JsonText) return null;
  if (Array.isArray(value)) return value.map((item: unknown, index): Entry => [String(index), item]);
  return typeof value === 'object' && value !== null ? Object.entries(value) : null;
};

const countText = (value: unknown, count: number): string =>
  Array.isArray(value) ? `[ ${count} ]` : `{ ${count} }`;

const kindOf = (value: unknown): string => {
  if (value instanceof JsonText) return 'number';
  return value === null ? 'null' : typeof value;
};

const Leaf = ({ value }: { readonly value: unknown }) => (
  <bdi className="json-leaf" data-kind={kindOf(value)}>
    <VisibleText text={JsonText.from(value).text} />
  </bdi>
);

const Children = ({ entries, level }: { readonly entries: readonly Entry[]; readonly level: number }) => {
  const [shown, setShown] = useState(childrenPerPage);
  const left = entries.length - shown;
  return (
    <ul className="json-children">
      {entries.slice(0, shown).map(([name, value]) => (
        <li key={name}>
          <Node name={name} value={value} level={level} />
        </li>
      ))}
      {left > 0 && (
        <li>
          <Button variant="subtle" size="compact-xs" onClick={() => setShown(shown + childrenPerPage)}>
            {formatCount(left)} more
          </Button>
        </li>
      )}
    </ul>
  );
};

interface NodeProps {
  readonly name: string | null;
  readonly value: unknown;
  readonly level: number;
}

/** An array or object can be collapsed. Collapsed values are not in the document. */
const Node = ({ name, value, level }: NodeProps) => {
  const [isOpen, setOpen] = useState(level < openLevels);
  const entries = entriesOf(value);
  const label = name !== null && (
    <bdi className="json-name">
      <VisibleText text={name} />
    </bdi>
  );
  if (entries === null || entries.length === 0) {
    return (
      <>
        {label} <Leaf value={value} />
      </>
    );
  }
  return (
    <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        {label} <span className="faint">{countText(value, entries.length)}</span>
      </summary>
      {isOpen && <Children entries={entries} level={level + 1} />}
    </details>
  );
};

const JsonTree = ({ value }: { readonly value: unknown }) => (
  <div className="json-tree untrusted">
    <Node name={null} value={value} level={0} />
  </div>
);

interface JsonViewProps {
  readonly label: string;
  readonly value: unknown;
  readonly aside?: ReactNode;
}

/** A JSON value as a tree or as text. Every value in it is shown as plain text. */
export const JsonView = ({ label, value, aside }: JsonViewProps) => {
  const [format, setFormat] = useState('tree');
  const { text } = JsonText.from(value);
  const { raw, tree } = useMemo(() => {
    const json = new JsonText(text);
    return { raw: json.format(2), tree: json.parseExact() };
  }, [text]);
  return (
    <>
      <div className="json-tools">
        <SegmentedControl
          size="xs"
          aria-label={`${label}: tree or raw`}
          value={format}
          onChange={setFormat}
          data={[
            { value: 'tree', label: 'Tree' },
            { value: 'raw', label: 'Raw' },
          ]}
        />
        <Group gap="xs">
          <CopyText text={raw} label={`Copy ${label.toLowerCase()}`} />
          {aside}
        </Group>
      </div>
      {format === 'tree' ? (
        <JsonTree value={tree} />
      ) : (
        <UntrustedBlock label={`${label} as JSON`} text={raw} />
      )}
    </>
  );
};
