import type {Deps} from '#core'
import type {Routes} from '#web'
import {buildOfficeDefinedOptions, findingCategoryField} from '../finding.fields.ts'
import {findingPath} from '../finding.ts'
import {createFindingFormGroup, findingFormOptions} from '../finding-forms.ts'
import {assertCanBeCategorised, categoriseFinding} from './category.actions.ts'
import {loadFindingCategories} from './category.store.ts'

export function findingCategoryRoutes(router: Routes, deps: Deps): void {
  createFindingFormGroup(router, deps)('category', {
    path: `${findingPath(':id')}/category`,
    requireOpen: assertCanBeCategorised,
    fields: {category: findingCategoryField},
    widgets: async ({category}) => ({
      category: {
        options: buildOfficeDefinedOptions(await loadFindingCategories(deps.db, deps.clock.today()), category),
      },
    }),
    values: (row) => row,
    ...findingFormOptions,
    run: (tx, {id}, {category}, {version}) => categoriseFinding(tx, id, category, version),
    flash: 'finding.said.changed',
  })
}
