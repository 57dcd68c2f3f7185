import { Combobox, Pill, PillsInput, useCombobox, type ComboboxStore } from '@mantine/core';
import {
  formatFilter,
  formatFilterPart,
  parseFilter,
  type FilterIssue,
  type FilterPart,
} from '@spool/contracts';
import { IconFilter } from '@tabler/icons-react';
import { useState, type KeyboardEvent } from 'react';
import { IsolatedText } from './text.js';
import './filters.css';

interface DraftFieldProps {
  readonly label: string;
  readonly isFirst: boolean;
  readonly draft: string;
  readonly combobox: ComboboxStore;
  readonly onDraft: (draft: string) => void;
  readonly onCommit: () => void;
  readonly onRemoveLast: () => void;
}

const DraftField = (props: DraftFieldProps) => {
  const { label, isFirst, draft, combobox, onDraft, onCommit, onRemoveLast } = props;
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    if (event.key === 'Backspace' && draft === '') onRemoveLast();
    if (event.key === 'Escape') event.currentTarget.blur();
    const isChoosing = combobox.getSelectedOptionIndex() >= 0;
    if (event.key !== 'Enter' || isChoosing) return;
    event.preventDefault();
    onCommit();
  };
  return (
    <Combobox.EventsTarget>
      <PillsInput.Field
        data-filter-bar
        aria-label={label}
        placeholder={isFirst ? 'An id, a word, or state:dead thread:order-*' : ''}
        autoComplete="off"
        spellCheck={false}
        value={draft}
        onChange={(event) => {
          onDraft(event.currentTarget.value);
          combobox.openDropdown();
          combobox.resetSelectedOption();
        }}
        onFocus={() => combobox.openDropdown()}
        onClick={() => combobox.openDropdown()}
        onBlur={() => {
          combobox.closeDropdown();
          onCommit();
        }}
        onKeyDown={onKeyDown}
      />
    </Combobox.EventsTarget>
  );
};

/** A key of a filter, with the values to suggest. */
export interface FilterField {
  readonly key: string;
  readonly hint: string;
  readonly values: readonly string[];
}

interface FilterBarProps {
  readonly label: string;
  readonly value: string | undefined;
  readonly onChange: (value: string | undefined) => void;
  readonly fields: readonly FilterField[];
  readonly issues: readonly FilterIssue[];
}

const maxSuggestions = 12;

interface Suggestion {
  readonly text: string;
  readonly hint: string;
}

const suggestionsFor = (draft: string, fields: readonly FilterField[]): Suggestion[] => {
  const [key = '', ...rest] = draft.split(':');
  const field = fields.find((candidate) => candidate.key === key);
  if (field === undefined || rest.length === 0) {
    return fields
      .filter((candidate) => candidate.key.startsWith(draft.toLowerCase()))
      .map(({ key: name, hint }) => ({ text: `${name}:`, hint }));
  }
  const prefix = rest.join(':').toLowerCase();
  return field.values
    .filter((value) => value.toLowerCase().includes(prefix))
    .slice(0, maxSuggestions)
    .map((value) => ({ text: formatFilterPart({ key, value }), hint: '' }));
};

interface ChipProps {
  readonly part: FilterPart;
  readonly issue: string | null;
  readonly onRemove: () => void;
}

const Chip = ({ part, issue, onRemove }: ChipProps) => (
  <Pill
    className="filter-chip"
    withRemoveButton
    onRemove={onRemove}
    data-invalid={issue !== null}
    title={issue ?? undefined}
    removeButtonProps={{
      'aria-label': `Remove ${formatFilterPart(part)}`,
      'aria-hidden': false,
      tabIndex: 0,
    }}
  >
    {part.key !== '' && <span className="filter-key">{part.key}:</span>}
    <IsolatedText text={part.value} />
  </Pill>
);

const useFilterDraft = ({ value = '', onChange }: Pick<FilterBarProps, 'value' | 'onChange'>) => {
  const [draft, setDraft] = useState('');
  const parts = parseFilter(value);
  const commit = (text: string): void => {
    const added = parseFilter(text);
    setDraft('');
    if (added.length > 0) onChange(formatFilter([...parts, ...added]));
  };
  const removeAt = (index: number): void => onChange(formatFilter(parts.filter((_, at) => at !== index)));
  return { draft, setDraft, parts, commit, removeAt };
};

/** The bar of a filter. Its parts are chips; keys and values of the next part are suggested. */
export const FilterBar = ({ label, value, onChange, fields, issues }: FilterBarProps) => {
  const { draft, setDraft, parts, commit, removeAt } = useFilterDraft({ value, onChange });
  const combobox = useCombobox({ onDropdownClose: () => combobox.resetSelectedOption() });
  const suggestions = suggestionsFor(draft, fields);
  const select = (text: string): void => {
    if (text.endsWith(':')) setDraft(text);
    else commit(text);
    combobox.resetSelectedOption();
  };
  return (
    <search className="filter-bar" aria-label={label}>
      <Combobox store={combobox} onOptionSubmit={select} position="bottom-start" width={320}>
        <Combobox.DropdownTarget>
          <PillsInput leftSection={<IconFilter size={14} aria-hidden />} size="sm">
            <Pill.Group>
              {parts.map((part, index) => (
                <Chip
                  key={`${formatFilterPart(part)} ${index}`}
                  part={part}
                  issue={issues.find((issue) => issue.index === index)?.message ?? null}
                  onRemove={() => removeAt(index)}
                />
              ))}
              <DraftField
                label={label}
                isFirst={parts.length === 0}
                draft={draft}
                combobox={combobox}
                onDraft={setDraft}
                onCommit={() => commit(draft)}
                onRemoveLast={() => removeAt(parts.length - 1)}
              />
            </Pill.Group>
          </PillsInput>
        </Combobox.DropdownTarget>
        <Combobox.Dropdown hidden={suggestions.length === 0}>
          <Combobox.Options mah={320} className="filter-options" aria-label="Suggestions">
            {suggestions.map(({ text, hint }) => (
              <Combobox.Option value={text} key={text}>
                <span className="untrusted">{text}</span>
                <span className="faint">{hint}</span>
              </Combobox.Option>
            ))}
          </Combobox.Options>
        </Combobox.Dropdown>
      </Combobox>
    </search>
  );
};
