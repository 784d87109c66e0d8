import {can, canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {arrangeList, arrangeSheet, listRoutes} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {type Ctx, pageHead, queryOf, type Routes, readerOf, show, withQuery} from '#web'
import {pageSize} from '../official/list/list.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {leaveOfPath, leavesPath, leaveYearPath} from './leave.ts'
import {leaveTabs, overviewPage, personPage, seesOthers, yearLinks} from './overview.page.ts'
import {filterOf, officeOptions, peopleShown, peopleTable, yearColumns, yearItems, yearSheet} from './people.page.ts'
import {peopleOf} from './person.store.ts'
import type {Person} from './person.ts'
import {leaveYearSource} from './year.source.ts'

/**
 * Loads an official's leave records, by default for the route parameter `:official`.
 * @throws Refusal `not-found` if the user may not read them
 */
export async function personOf(ctx: Ctx, {db}: Deps, id = String(ctx.params.official)): Promise<Person> {
  const person = (await peopleOf(db, [id])).get(id)
  if (!person || !can(ctx.state.caller.ability, 'read', 'OfficialLeave', person)) throw notFound()
  return person
}

export function overviewRoutes(router: Routes, deps: Deps): void {
  const yearOf = (ctx: Ctx) =>
    Number(/^2[56]\d\d$/.exec(queryOf(ctx).year ?? '')?.[0] ?? fiscalYearOf(deps.clock.today()))
  function ofOthers(ctx: Ctx) {
    if (!seesOthers(ctx.state.caller.ability)) throw notFound()
    return readerOf(ctx, deps)
  }
  router.get(leavesPath, async (ctx) => {
    if (!canSome(ctx.state.caller.ability, 'read', 'OfficialLeave')) throw notFound()
    show(ctx, deps, 'personnel/leave/index', await overviewPage(deps, readerOf(ctx, deps)))
  })
  listRoutes(router, deps, {
    path: leaveYearPath,
    view: 'personnel/leave/year',
    async page(ctx) {
      const reader = ofOthers(ctx)
      const {ability, today, t} = reader
      const year = yearOf(ctx)
      const table = {path: leaveYearPath, keep: {year: String(year)}, messages: 'leave.year', columns: yearColumns}
      const directory = await unitDirectory(deps.db)
      const offices = officeOptions(directory, (unit) => can(ability, 'read', 'OfficialLeave', unit))
      const list = await arrangeList(ctx, await leaveYearSource(deps, ctx, year), {
        pageSize,
        pagingParameters: ['from'],
      })
      const items = await yearItems(deps, list.rows ?? (await peopleShown(deps.db, ctx)), year)
      return list.complete({
        ...peopleTable(ctx, table, items, offices, reader),
        ...pageHead(t('leave.year.title', {year}), {label: t('leave.many'), href: leavesPath}),
        lead: t('leave.year.lead'),
        tabs: leaveTabs('year', today, t),
        years: list.keptIn(yearLinks(year, leaveYearPath, filterOf(ctx))),
        clear: withQuery(leaveYearPath, {year}),
        export: {href: withQuery(`${leaveYearPath}/export.xlsx`, {...filterOf(ctx), year}), count: null},
      })
    },
    async sheet(ctx) {
      const reader = ofOthers(ctx)
      const year = yearOf(ctx)
      const source = await leaveYearSource(deps, ctx, year)
      return arrangeSheet(source, {query: queryOf(ctx), lang: reader.lang}, async (arranged) =>
        yearSheet(await yearItems(deps, arranged ?? (await source.readAll([])), year), year, reader),
      )
    },
  })
  router.get(leaveOfPath(':official'), async (ctx) => {
    const model = await personPage(deps, await personOf(ctx, deps), yearOf(ctx), readerOf(ctx, deps))
    show(ctx, deps, 'personnel/leave/person', model)
  })
}
