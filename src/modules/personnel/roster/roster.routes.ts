import type {Deps} from '#core'
import {notFound} from '#lib'
import {exportRoutes} from '#services/exports'
import {type Ctx, formGroup, parseQueryParams, type Routes} from '#web'
import {exportRosterJob} from '../abilities.ts'
import {officialsPath} from '../official/official.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {
  buildRosterFormWidgets,
  parseRosterColumnsAndFilters,
  rosterColumnAndFilterFields,
  toRosterQueryParams,
  validateRosterRanges,
} from './choice.ts'
import {rosterSheet} from './roster.export.ts'
import {canListOfficials, rosterOptionsFormPath, rosterPath} from './roster.ts'
import {staffListPath} from './staff-list.ts'

export function rosterRoutes(router: Routes, deps: Deps): void {
  exportRoutes(router, deps, {
    list: rosterPath,
    title: 'roster.title',
    forms: ['xlsx'],
    job: exportRosterJob,
    sheetOf: rosterSheet,
  })
  const form = formGroup(router, deps, {
    messages: 'roster',
    above: (_, t) => [{label: t('personnel.official.list.title'), href: officialsPath}],
  })
  form('choice', {
    path: rosterOptionsFormPath,
    load: requireChoice,
    fields: rosterColumnAndFilterFields,
    widgets: async (_, t, {state: {caller}}) => buildRosterFormWidgets(caller.ability, await unitDirectory(deps.db), t),
    values: (choice) => choice,
    check: validateRosterRanges,
    view: 'personnel/roster/choice',
    handle: async (_, choice, {ctx}) => staffListPath(toRosterQueryParams(choice), ctx.state.caller.ability),
    redirect: (path) => path,
    flash: () => null,
  })
}

/**
 * Parses the roster's columns and filters from the request.
 * @throws Refusal `not-found` if the user may not see any unit's officials, or `invalid`
 */
function requireChoice(ctx: Ctx) {
  const {ability} = ctx.state.caller
  if (!canListOfficials(ability)) throw notFound()
  return parseRosterColumnsAndFilters(parseQueryParams(ctx), ability)
}
