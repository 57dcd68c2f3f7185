import { ActionIcon, Button, Checkbox, TextInput } from '@mantine/core';
import { limits, type SavedView } from '@spool/contracts';
import { IconBookmark, IconTrash } from '@tabler/icons-react';
import { useState } from 'react';
import { useDeleteView, useSaveView, useViews } from '../../api/search.js';
import { describeError, PartResult } from '../../components/error-notice.js';
import { PopoverAction, PopoverList } from '../../components/popover-list.js';
import { IsolatedText } from '../../components/text.js';
import { showFailure, showSuccess, showUndoable } from '../../components/toasts.js';

const builtInViews = [
  { name: 'Running', filter: 'state:running' },
  { name: 'Running, enqueued over an hour ago', filter: 'state:running age:>1h' },
  { name: 'Dead', filter: 'state:dead' },
  { name: 'Dead, enqueued in the last 24 hours', filter: 'state:dead age:<24h' },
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
        maxLength={limits.labelCharacters}
        value={name}
        error={save.error !== null && describeError(save.error)}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      <Button type="submit" variant="default">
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
