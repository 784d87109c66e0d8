import {type Deps, transact} from '#core'
import {notFound} from '#lib'
import {exportRoutes} from '#services/exports'
import {
  type Ctx,
  createRecordByIdLoader,
  field,
  formGroup,
  getCallerWithSubmissionId,
  parseQueryParams,
  type Routes,
  withdrawalForm,
  withQuery,
} from '#web'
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
import {savedRosterListWithdrawal, saveRosterList} from './roster.actions.ts'
import {rosterSheet} from './roster.export.ts'
import {canListOfficials, rosterOptionsFormPath, rosterPath, savedRosterLists} from './roster.ts'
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
    fields: {...rosterColumnAndFilterFields, name: field.text(120, {optional: true, help: true})},
    widgets: async (_, t, {state: {caller}}) => buildRosterFormWidgets(caller.ability, await unitDirectory(deps.db), t),
    values: (choice) => choice,
    check: validateRosterRanges,
    view: 'personnel/roster/choice',
    async handle(_, {name, ...choice}, {ctx}) {
      const query = withQuery('', toRosterQueryParams(choice)).slice(1)
      const path = staffListPath(toRosterQueryParams(choice), ctx.state.caller.ability)
      if (name !== null)
        await transact(deps, getCallerWithSubmissionId(ctx), (tx) => saveRosterList(tx, name, query).then(() => path))
      return {path, name}
    },
    redirect: ({path}) => path,
    flash: ({name}) => (name === null ? null : {key: 'roster.form.choice.said', values: {name}}),
  })
  form('removal', {
    postTo: `${rosterPath}/:id/removal`,
    load: createRecordByIdLoader(deps, savedRosterLists, 'edit'),
    ...withdrawalForm(deps, savedRosterListWithdrawal),
    fields: {},
    redirect: () => officialsPath,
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
