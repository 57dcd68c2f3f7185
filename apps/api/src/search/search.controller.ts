import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../http/serves.js';
import { SearchService } from './search.service.js';

/** The routes of the search. */
@Controller()
export class SearchController {
  constructor(private readonly search: SearchService) {}

  @Serves(routes.searchTasks)
  findTasks({ query, caller }: Call<typeof routes.searchTasks>) {
    return this.search.findTasks(query, caller);
  }

  @Serves(routes.getSuggestions)
  suggest({ query, caller }: Call<typeof routes.getSuggestions>) {
    return this.search.suggest(query.text, caller);
  }
}
