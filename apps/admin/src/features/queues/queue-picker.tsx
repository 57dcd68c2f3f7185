import { Combobox, MultiSelect, TextInput, useCombobox, type TextInputProps } from '@mantine/core';
import { useEffect, useId, useState, type KeyboardEvent, type Ref } from 'react';
import { useLacksQueueNames, useQueueNames } from '../../api/queue-names.js';
import { meantName, queueChoicesOf } from './queue-choices.js';
import './queue-picker.css';

interface QueuePickerProps extends Omit<TextInputProps, 'value' | 'onChange' | 'onBlur'> {
  /** The name of the queue; empty for none. */
  readonly value: string;
  readonly onChange: (name: string) => void;
  readonly onBlur?: () => void;
  /** The label of the choice of no queue, if there is such a choice. */
  readonly all?: string;
  readonly ref?: Ref<HTMLInputElement>;
}

/** A choice of one queue. Typing narrows the list, and Enter takes the marked name. */
export const QueuePicker = ({ value, onChange, onBlur, all, ...input }: QueuePickerProps) => {
  const [typed, setTyped] = useState<string | null>(null);
  // Mantine learns the id of the list only after it has drawn the field, which then would not point to the list.
  const listId = useId();
  const combobox = useCombobox({ onDropdownClose: () => combobox.resetSelectedOption() });
  const { dropdownOpened, selectFirstOption } = combobox;
  const text = typed?.trim() ?? '';
  const { names, note } = queueChoicesOf(useQueueNames(), text, useLacksQueueNames());
  const choices = all !== undefined && text === '' ? ['', ...names] : names;
  const [first] = choices;
  useEffect(() => {
    if (typed !== null && first !== undefined) selectFirstOption();
  }, [typed, first, selectFirstOption]);
  const close = (name = value): void => {
    if (name !== value) onChange(name);
    setTyped(null);
    combobox.closeDropdown();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!dropdownOpened) return;
    // These keys are meant for the list. The form around it must not close, or be sent with the earlier name.
    if (event.key === 'Escape' || (event.key === 'Enter' && typed !== null)) event.preventDefault();
    if (event.key === 'Escape') close();
  };
  return (
    <Combobox
      store={combobox}
      size="xs"
      width="max-content"
      position="bottom-start"
      keepMounted={false}
      onOptionSubmit={(name) => close(name)}
    >
      <Combobox.Target withExpandedAttribute aria-controls={dropdownOpened ? listId : undefined}>
        <TextInput
          {...input}
          value={typed ?? value}
          placeholder={all}
          spellCheck={false}
          rightSection={<Combobox.Chevron size="xs" />}
          rightSectionPointerEvents="none"
          onChange={(event) => {
            setTyped(event.currentTarget.value);
            combobox.openDropdown();
          }}
          onClick={(event) => {
            if (!dropdownOpened) event.currentTarget.select();
            combobox.openDropdown();
          }}
          onKeyDown={onKeyDown}
          onBlur={() => {
            // A form keeps a name that is no queue's, and is refused. The earlier name would be saved unnoticed.
            close(typed === null ? value : (meantName(text, names) ?? (all === undefined ? text : value)));
            onBlur?.();
          }}
        />
      </Combobox.Target>
      <Combobox.Dropdown className="queue-picker">
        <Combobox.Options id={listId} aria-label="Suggestions" tabIndex={-1}>
          {choices.map((name) => (
            <Combobox.Option key={name} value={name} active={name === value}>
              {name === '' ? all : name}
            </Combobox.Option>
          ))}
        </Combobox.Options>
        {note !== null && <Combobox.Footer className="faint">{note}</Combobox.Footer>}
      </Combobox.Dropdown>
    </Combobox>
  );
};

interface QueuesPickerProps {
  readonly label: string;
  readonly value: string[];
  readonly error: string | undefined;
  readonly onChange: (names: string[]) => void;
}

/** A choice of several queues. A typed name is also taken when the field loses the focus. */
export const QueuesPicker = (props: QueuesPickerProps) => {
  const [typed, setTyped] = useState('');
  const { names, note } = queueChoicesOf(useQueueNames(), typed, useLacksQueueNames());
  const text = typed.trim();
  const takeTyped = (): void => {
    if (text !== '' && !props.value.includes(text)) props.onChange([...props.value, text]);
    setTyped('');
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || text === '') return;
    // The form must not be sent without the typed name.
    event.preventDefault();
    if (names.length === 0) takeTyped();
  };
  return (
    <MultiSelect
      {...props}
      size="xs"
      searchable
      searchValue={typed}
      onSearchChange={setTyped}
      onBlur={takeTyped}
      onKeyDown={onKeyDown}
      selectFirstOptionOnChange={typed !== ''}
      data={note === null ? names : [...names, { value: note, label: note, disabled: true }]}
      filter={({ options }) => options}
    />
  );
};
