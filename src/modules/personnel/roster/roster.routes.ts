import {type Deps, transact} from '#core'
import {notFound} from '#lib'
import {exportRoutes} from '#services/exports'
import {
  type Ctx,
  callerOf,
  field,
  formGroup,
  loadById,
  queryOf,
  type Routes,
  readerOf,
  wantsJson,
  withdrawalForm,
  withQuery,
} from '#web'
import {exportRosterJob} from '../abilities.ts'
import {readPlace} from '../official/list/list.ts'
import {officialsPath} from '../official/official.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {choiceFields, choiceWidgets, queryOfChoice, rangeProblems, readChoice} from './choice.ts'
import {listWithdrawal, saveList} from './roster.actions.ts'
import {columnsUsed, recordRosterViewed, rosterSheet} from './roster.export.ts'
import {rosterPage} from './roster.page.ts'
import {openRoster} from './roster.read.ts'
import {choicePath, reachesUnits, rosterPath, savedLists} from './roster.ts'
import {readSavedLists} from './saved-lists.ts'
import {staffListPath} from './staff-list.ts'

export function rosterRoutes(router: Routes, deps: Deps): void {
  router.get(rosterPath, async (ctx) => {
    const choice = choiceAt(ctx)
    if (!wantsJson(ctx)) {
      ctx.status = 303
      return ctx.redirect(staffListPath(choice))
    }
    const reader = readerOf(ctx, deps)
    const roster = await openRoster(deps, reader.ability, 'read', choice)
    const page = await rosterPage(roster, readPlace({after: queryOf(ctx).after}).from, reader)
    await recordRosterViewed(deps, ctx.state.caller, roster, columnsUsed(roster), page.items.length)
    ctx.body = {...page, saved: await readSavedLists(deps, reader)}
  })
  exportRoutes(router, deps, {
    list: rosterPath,
    title: 'roster.title',
    forms: ['xlsx'],
    job: exportRosterJob,
    sheetOf: rosterSheet,
  })
  const form = formGroup(router, deps, {
    messages: 'roster',
    above: (_, t) => [{label: t('official.many'), href: officialsPath}],
  })
  form('choice', {
    path: choicePath,
    load: choiceAt,
    fields: {...choiceFields, name: field.text(120, {optional: true, help: true})},
    widgets: async (_, t, {state: {caller}}) => choiceWidgets(caller.ability, await unitDirectory(deps.db), t),
    values: (choice) => choice,
    check: rangeProblems,
    view: 'personnel/roster/choice',
    async handle(_, {name, ...choice}, {ctx}) {
      const query = withQuery('', queryOfChoice(choice)).slice(1)
      const path = withQuery(rosterPath, queryOfChoice(choice))
      if (name !== null) await transact(deps, callerOf(ctx), (tx) => saveList(tx, name, query).then(() => path))
      return {path, name}
    },
    redirect: ({path}) => path,
    flash: ({name}) => (name === null ? null : {key: 'roster.form.choice.said', values: {name}}),
  })
  form('removal', {
    postTo: `${rosterPath}/:id/removal`,
    load: loadById(deps, savedLists, 'edit'),
    ...withdrawalForm(deps, listWithdrawal),
    fields: {},
    redirect: (_result, _list, ctx) => (wantsJson(ctx) ? rosterPath : officialsPath),
  })
}

/**
 * Parses the roster's columns and filters from the request.
 * @throws Refusal `not-found` if the user may not see any unit's officials, or `invalid`
 */
function choiceAt(ctx: Ctx) {
  const {ability} = ctx.state.caller
  if (!reachesUnits(ability)) throw notFound()
  return readChoice(queryOf(ctx), ability)
}
