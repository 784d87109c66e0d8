import {type Deps, recordSeen, transact} from '#core'
import {notFound} from '#lib'
import {exportRoutes} from '#services/exports'
import {listRoutes} from '#services/lists'
import {
  type Ctx,
  callerOf,
  confirmButton,
  field,
  formGroup,
  loadById,
  type PageReader,
  queryOf,
  type Routes,
  readerOf,
  withdrawalForm,
  withQuery,
} from '#web'
import {exportRosterJob} from '../abilities.ts'
import {readPlace} from '../official/list/list.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {choiceFields, choiceWidgets, queryOfChoice, rangeProblems, readChoice} from './choice.ts'
import {listWithdrawal, saveList} from './roster.actions.ts'
import {columnsUsed, rosterEvent, rosterSheet} from './roster.export.ts'
import {rosterPage} from './roster.page.ts'
import {openRoster} from './roster.read.ts'
import {choicePath, reachesUnits, rosterPath, rosterViewed, savedLists} from './roster.ts'

/** Who holds which post is not confidential; a look at any other column is recorded, as a look into a file is. */
const openColumns = new Set(['positionTitle', 'level', 'positionNumber', 'agency', 'unit', 'kind', 'status'])

export function rosterRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: rosterPath,
    view: 'personnel/roster/index',
    async page(ctx) {
      const reader = readerOf(ctx, deps)
      const roster = await openRoster(deps, reader.ability, 'read', choiceAt(ctx))
      const page = await rosterPage(roster, readPlace({after: queryOf(ctx).after}).from, reader)
      if (columnsUsed(roster).some((name) => !openColumns.has(name)))
        await recordSeen(deps, ctx.state.caller, async (tx) =>
          tx.record(rosterEvent(rosterViewed, roster, page.items.length)),
        )
      return {...page, saved: await savedOf(deps, reader)}
    },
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
    above: (_, t) => [{label: t('roster.title'), href: rosterPath}],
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
  })
}

/** @throws Refusal not-found for whoever reads no unit's officials; invalid */
function choiceAt(ctx: Ctx) {
  const {ability} = ctx.state.caller
  if (!reachesUnits(ability)) throw notFound()
  return readChoice(queryOf(ctx), ability)
}

async function savedOf({db}: Deps, {ability, t}: PageReader) {
  const lists = await savedLists.all(db, ability).orderBy('name').execute()
  return lists.map(({id, name, query}) => ({
    name,
    href: `${rosterPath}?${query}`,
    removal: confirmButton(
      {action: `${rosterPath}/${id}/removal`, label: t('roster.remove'), what: t('roster.removeWhat', {name})},
      t,
    ),
  }))
}
