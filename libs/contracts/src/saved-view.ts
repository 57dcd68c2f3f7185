import { z } from 'zod';
import { noMembers, route } from './route.js';
import { decimalId, viewName } from './scalars.js';
import { filterText } from './search.js';

const viewId = decimalId('A view id');

/** A filter of the search under a name. It replaces the operator's view of that name. */
export const newView = z.strictObject({
  name: viewName,
  filter: filterText,
  shared: z.boolean().default(false).meta({ description: 'Whether other operators see it.' }),
});
export type NewView = z.output<typeof newView>;

/** A saved view. */
export const savedView = z.object({
  id: viewId,
  name: z.string(),
  filter: z.string(),
  shared: z.boolean(),
  owner: z.string().meta({ description: 'The name of the operator who saved it.' }),
  own: z.boolean().meta({ description: 'Whether the caller is its owner.' }),
  deletable: z.boolean().meta({ description: 'Whether the caller may delete it.' }),
});
export type SavedView = z.infer<typeof savedView>;

/** The routes of saved views. They belong to operators: an API key has none. */
export const savedViewRoutes = {
  listViews: route('GET', '/v1/views', {
    permission: 'signed-in',
    summary: 'The operator’s saved views, and those that others share',
    query: noMembers,
    responses: { 200: z.object({ items: z.array(savedView) }) },
  }),
  saveView: route('POST', '/v1/views', {
    permission: 'signed-in',
    action: 'view.save',
    summary: 'Save a view, or replace the operator’s view of that name',
    query: noMembers,
    body: newView,
    responses: { 200: savedView },
  }),
  deleteView: route('DELETE', '/v1/views/:id', {
    permission: 'signed-in',
    action: 'view.delete',
    summary: 'Delete a saved view',
    params: z.object({ id: viewId }),
    query: noMembers,
    responses: { 204: null },
  }),
};
