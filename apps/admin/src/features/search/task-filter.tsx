import {
  ActionIcon,
  Button,
  Checkbox,
  Combobox,
  Pill,
  PillsInput,
  TextInput,
  useCombobox,
  type ComboboxStore,
} from '@mantine/core';
import { useCallbackRef } from '@mantine/hooks';
import {
  exactNamesOf,
  formatFilter,
  formatFilterPart,
  limits,
  parseFilter,
  type FilterIssue,
  type FilterPart,
  type SavedView,
} from '@spool/contracts';
import { IconBookmark, IconFilter, IconTrash } from '@tabler/icons-react';
import { type KeyboardEvent, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useExactNames } from '../../api/exact-names.js';
import { useFoundWorkerIds } from '../../api/monitoring.js';
import { useDeleteView, useSaveView, useViews } from '../../api/tasks.js';
import { PopoverAction, PopoverList } from '../../ui/forms/popover-list.js';
import { moveFocus } from '../../ui/page/focus.js';
import { Name } from '../../ui/text/name.js';
import { IsolatedText } from '../../ui/text/text.js';
import { QueueName } from '../addresses/queue-name.js';
import { showFailure, showSuccess, showUndoable } from '../changes/toasts.js';
import { describeError, PartResult } from '../reads/query-result.js';
import '../../ui/forms/filters.css';

interface DraftFieldProps {
  readonly label: string;
  readonly placeholder: string;
  readonly draft: string;
  readonly combobox: ComboboxStore;
  readonly onDraft: (draft: string) => void;
  readonly onEnter: () => void;
  readonly onLeave: () => void;
  readonly onRemoveLast: () => void;
}

/** The label of the field that had the focus when the current render removed it. */
let removedWithFocus: string | null = null;

/** A search can change the view of its page, which replaces the field. The new field then takes over the focus. */
const useFocusAcrossViews = (label: string) => {
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    const input = field.current;
    if (removedWithFocus === label) input?.focus();
    return () => {
      if (input !== document.activeElement) return;
      removedWithFocus = label;
      queueMicrotask(() => (removedWithFocus = null));
    };
  }, [label]);
  return field;
};

const DraftField = (props: DraftFieldProps) => {
  const { label, placeholder, draft, combobox, onDraft, onEnter, onLeave, onRemoveLast } = props;
  const field = useFocusAcrossViews(label);
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    if (event.key === 'Backspace' && draft === '') onRemoveLast();
    // Escape leaves the field for its bar, where the page's shortcuts work.
    if (event.key === 'Escape') moveFocus(event.currentTarget.closest('search'));
    const isChoosing = combobox.getSelectedOptionIndex() >= 0;
    if (event.key !== 'Enter' || isChoosing) return;
    event.preventDefault();
    combobox.closeDropdown();
    onEnter();
  };
  return (
    <Combobox.EventsTarget>
      <PillsInput.Field
        ref={field}
        data-filter-bar
        aria-label={label}
        placeholder={placeholder}
        autoComplete="off"
        spellCheck={false}
        value={draft}
        onChange={(event) => {
          onDraft(event.currentTarget.value);
          combobox.openDropdown();
          combobox.resetSelectedOption();
        }}
        onFocus={() => removedWithFocus !== label && combobox.openDropdown()}
        onClick={() => combobox.openDropdown()}
        onBlur={() => {
          combobox.closeDropdown();
          onLeave();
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
  readonly placeholder: string;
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

const suggestionsFor = (
  draft: string,
  fields: readonly FilterField[],
  found: readonly string[],
): Suggestion[] => {
  const [key = '', ...rest] = draft.split(':');
  const field = fields.find((candidate) => candidate.key === key);
  if (field === undefined || rest.length === 0) {
    return fields
      .filter((candidate) => candidate.key.startsWith(draft.toLowerCase()))
      .map(({ key: name, hint }) => ({ text: `${name}:`, hint }));
  }
  const prefix = rest.join(':').toLowerCase();
  return [...new Set([...field.values, ...found])]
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
    <span className="phrase">
      {part.key !== '' && <span className="filter-key">{part.key}:</span>}
      {part.key === 'queue' ? (
        <QueueName queue={part.value} />
      ) : (
        <Name text={part.value} isPlain isType={part.key === 'type'} />
      )}
    </span>
  </Pill>
);

/** The whole of a typed text is tried as a name before it is parsed, so Enter may have to wait for the service. */
const useFilterDraft = ({ value = '', onChange }: Pick<FilterBarProps, 'value' | 'onChange'>) => {
  const [draft, setDraft] = useState('');
  const entered = useRef<readonly string[]>([]);
  const { load, known } = useExactNames(draft);
  const parts = parseFilter(value);
  // The filter may change while a text waits, and its page may close.
  const add = useCallbackRef((more: readonly FilterPart[]): void => {
    const added = [...entered.current.flatMap((text) => known(text) ?? parseFilter(text)), ...more];
    entered.current = [];
    if (added.length > 0) onChange(formatFilter([...parts, ...added]));
  });
  useEffect(() => () => void (entered.current = []), []);
  // A click that leaves the field may act on the filter, so this does not wait.
  const commit = (added: readonly FilterPart[] = [known(draft) ?? parseFilter(draft)].flat()): void => {
    setDraft('');
    add(added);
  };
  const enter = (): void => {
    const texts = [...entered.current, draft];
    if (texts.every((text) => exactNamesOf(text).length === 0)) return commit();
    setDraft('');
    entered.current = texts;
    void Promise.all(texts.map(load)).then(() => entered.current === texts && add([]));
  };
  const removeAt = (index: number): void => onChange(formatFilter(parts.filter((_, at) => at !== index)));
  return { draft, setDraft, parts, enter, commit, removeAt };
};

/** The bar of a filter. Its parts are chips; keys and values of the next part are suggested. */
export const FilterBar = ({ label, placeholder, value, onChange, fields, issues }: FilterBarProps) => {
  const { draft, setDraft, parts, enter, commit, removeAt } = useFilterDraft({ value, onChange });
  const combobox = useCombobox({ onDropdownClose: () => combobox.resetSelectedOption() });
  const typedWorker = /^worker:(.+)/.exec(draft)?.[1] ?? '';
  const suggestions = suggestionsFor(draft, fields, useFoundWorkerIds(typedWorker));
  const select = (text: string): void => {
    if (text.endsWith(':')) setDraft(text);
    else {
      commit(parseFilter(text));
      combobox.closeDropdown();
    }
    combobox.resetSelectedOption();
  };
  return (
    <search className="filter-bar" aria-label={label} tabIndex={-1}>
      <Combobox
        store={combobox}
        onOptionSubmit={select}
        position="bottom-start"
        width="min(520px, 100vw - 32px)"
      >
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
                placeholder={parts.length === 0 ? placeholder : ''}
                draft={draft}
                combobox={combobox}
                onDraft={setDraft}
                onEnter={enter}
                onLeave={() => commit()}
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

const builtInViews = [
  { name: 'Running', filter: 'state:running' },
  { name: 'Running, enqueued over an hour ago', filter: 'state:running age:>1h' },
  { name: 'Dead', filter: 'state:dead' },
  { name: 'Dead, enqueued in the last 24 hours', filter: 'state:dead age:<24h' },
  { name: 'Expired', filter: 'state:expired' },
  { name: 'Waiting for another attempt', filter: 'state:backoff' },
  { name: 'Waiting in a thread', filter: 'state:waiting' },
  { name: 'Ready, enqueued over ten minutes ago', filter: 'state:ready age:>10m' },
];

const SaveForm = ({ filter }: { readonly filter: string }) => {
  const [name, setName] = useState('');
  const [shared, setShared] = useState(false);
  const save = useSaveView();
  const isTaken = useViews().data?.items.some((view) => view.own && view.name === name.trim()) ?? false;
  return (
    <form
      className="save-view"
      onSubmit={(event) => {
        event.preventDefault();
        if (name.trim() !== '')
          save.run({ name: name.trim(), filter, shared }, { onSuccess: () => setName('') });
      }}
    >
      <TextInput
        aria-label="Name of the view"
        placeholder="Save this filter as"
        required
        pattern=".*\S.*"
        maxLength={limits.labelCharacters}
        readOnly={save.isPending}
        value={name}
        error={save.error !== null && describeError(save.error)}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      <Button type="submit" variant="default" loading={save.isPending}>
        {isTaken ? 'Replace' : 'Save'}
      </Button>
      <Checkbox
        label="Share with others"
        checked={shared}
        onChange={(event) => setShared(event.currentTarget.checked)}
      />
    </form>
  );
};

interface ViewsMenuProps {
  readonly filter: string | undefined;
  readonly onSelect: (filter: string) => void;
}

const ViewRow = ({ view, onSelect }: Pick<ViewsMenuProps, 'onSelect'> & { readonly view: SavedView }) => {
  const { id, name, filter, shared, owner, own, deletable } = view;
  const deletion = useDeleteView(id);
  const save = useSaveView();
  const undo = async () => {
    await save.runAsync({ name, filter, shared });
    return `Restored the view ${name}.`;
  };
  const message = `Deleted the view ${name}.`;
  const remove = () =>
    deletion.run(undefined, {
      notify: () => (own ? showUndoable({ message, undo }) : showSuccess(message)),
      notifyFailure: (error) => showFailure('The view was not deleted', error),
    });
  return (
    <div className="view-row" title={filter}>
      <PopoverAction onSelect={() => onSelect(filter)}>{name}</PopoverAction>
      {shared && <IsolatedText className="faint view-owner" text={own ? 'shared' : `by ${owner}`} />}
      {deletable && (
        <ActionIcon variant="subtle" color="gray" aria-label={`Delete ${name}`} onClick={remove}>
          <IconTrash size={14} aria-hidden />
        </ActionIcon>
      )}
    </div>
  );
};

/** The saved views come last, so that nothing moves when they arrive. */
const ViewsList = ({ filter, onSelect }: ViewsMenuProps) => (
  <div className="views-list">
    {filter !== undefined && <SaveForm filter={filter} />}
    <p className="popover-label">Built in</p>
    {builtInViews.map((view) => (
      <PopoverAction key={view.name} onSelect={() => onSelect(view.filter)}>
        {view.name}
      </PopoverAction>
    ))}
    <PartResult name="Saved views" query={useViews()}>
      {({ items }) => (
        <>
          {items.length > 0 && <p className="popover-label">Saved</p>}
          {items.map((view) => (
            <ViewRow key={view.id} view={view} onSelect={onSelect} />
          ))}
        </>
      )}
    </PartResult>
  </div>
);

/** Selects a built-in, own or shared view, and saves the current filter as one. */
export const ViewsMenu = ({ filter, onSelect }: ViewsMenuProps) => (
  <PopoverList
    renderButton={(onToggle) => (
      <Button
        variant="default"
        size="sm"
        leftSection={<IconBookmark size={14} aria-hidden />}
        onClick={onToggle}
      >
        Views
      </Button>
    )}
    renderList={(onClose) => (
      <ViewsList
        filter={filter}
        onSelect={(selected) => {
          onClose();
          onSelect(selected);
        }}
      />
    )}
  />
);
