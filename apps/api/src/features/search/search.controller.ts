import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { SavedViewsService } from './saved-views.service.js';
import { SearchService } from './search.service.js';

@Controller()
export class SearchController {
  constructor(
    private readonly search: SearchService,
    private readonly views: SavedViewsService,
  ) {}

  @Serves(routes.searchTasks)
  findTasks({ query, caller, reads }: Call<typeof routes.searchTasks>) {
    return this.search.findTasks(query, caller, reads);
  }

  @Serves(routes.getSuggestions)
  suggest({ query, caller, reads }: Call<typeof routes.getSuggestions>) {
    return this.search.suggest(query, caller, reads);
  }

  @Serves(routes.listViews)
  async listViews({ caller }: Call<typeof routes.listViews>) {
    return { items: await this.views.list(caller) };
  }

  @Serves(routes.saveView)
  saveView({ body, audit }: Call<typeof routes.saveView>) {
    return this.views.save(body, audit);
  }

  @Serves(routes.deleteView)
  deleteView({ params, audit }: Call<typeof routes.deleteView>) {
    return this.views.delete(params.id, audit);
  }
}
