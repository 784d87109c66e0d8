import {can, canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {applyListSortAndGrouping, buildSortedOrGroupedExport, listRoutes} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {type Ctx, getPageViewerContext, pageHead, parseQueryParams, type Routes, show, withQuery} from '#web'
import {readYearFilter} from '#web/fields'
import {officialListPageSize} from '../official/list/list.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {requireOfficialLeaveProfile} from './leave.read.ts'
import {getFiscalYearDateRange, leavesPath, leaveYearPath, officialLeavePath} from './leave.ts'
import {
  buildLeaveYearLinks,
  canSeeOthersLeave,
  leaveOverviewPage,
  leaveTabs,
  officialLeavePage,
} from './overview.page.ts'
import {
  buildLeavePeopleTable,
  buildLeaveYearSheet,
  leaveAgencyOptions,
  leaveYearColumns,
  loadLeavePeoplePage,
  loadLeaveYearRows,
  parseLeavePeopleFilter,
} from './people.page.ts'
import {leaveYearSource} from './year.source.ts'

export function leaveOverviewRoutes(router: Routes, deps: Deps): void {
  const yearOf = (ctx: Ctx) => readYearFilter(parseQueryParams(ctx)) ?? fiscalYearOf(deps.clock.today())
  function ofOthers(ctx: Ctx) {
    if (!canSeeOthersLeave(ctx.state.caller.ability)) throw notFound()
    return getPageViewerContext(ctx, deps)
  }
  router.get(leavesPath, async (ctx) => {
    if (!canSome(ctx.state.caller.ability, 'read', 'OfficialLeave')) throw notFound()
    show(ctx, deps, 'personnel/leave/index', await leaveOverviewPage(deps, getPageViewerContext(ctx, deps)))
  })
  listRoutes(router, deps, {
    path: leaveYearPath,
    view: 'personnel/leave/year',
    async page(ctx) {
      const reader = ofOthers(ctx)
      const {ability, today, t} = reader
      const year = yearOf(ctx)
      const table = {path: leaveYearPath, keep: {year: String(year)}, messages: 'leave.year', columns: leaveYearColumns}
      const period = getFiscalYearDateRange(year)
      const directory = await unitDirectory(deps.db, period.to)
      const offices = leaveAgencyOptions(directory, (unit) => can(ability, 'read', 'OfficialLeave', unit), period.from)
      const list = await applyListSortAndGrouping(ctx, await leaveYearSource(deps, ctx, year), {
        pageSize: officialListPageSize,
        pagingParameters: ['from'],
      })
      const {rows, hasMore} = list.rows
        ? {rows: list.rows, hasMore: false}
        : await loadLeavePeoplePage(deps.db, ctx, {period, today})
      const items = (await loadLeaveYearRows(deps, rows, year)).map((item) => ({
        ...item,
        under: item.served ? `${item.under} · ${t('leave.year.servedDays', item.served)}` : item.under,
      }))
      return list.complete({
        ...buildLeavePeopleTable(ctx, table, {items, hasMore}, offices, reader),
        ...pageHead(t('leave.year.title', {year}), {label: t('leave.many'), href: leavesPath}),
        lead: t('leave.year.lead'),
        tabs: leaveTabs('year', today, t),
        years: list.keptIn(buildLeaveYearLinks(year, leaveYearPath, parseLeavePeopleFilter(ctx))),
        clear: withQuery(leaveYearPath, {year}),
        export: {href: withQuery(`${leaveYearPath}/export.xlsx`, {...parseLeavePeopleFilter(ctx), year}), count: null},
      })
    },
    async sheet(ctx) {
      const reader = ofOthers(ctx)
      const year = yearOf(ctx)
      const source = await leaveYearSource(deps, ctx, year)
      return buildSortedOrGroupedExport(source, {query: parseQueryParams(ctx), lang: reader.lang}, async (arranged) =>
        buildLeaveYearSheet(await loadLeaveYearRows(deps, arranged ?? (await source.readAll([])), year), year, reader),
      )
    },
  })
  router.get(officialLeavePath(':official'), async (ctx) => {
    const model = await officialLeavePage(
      deps,
      await requireOfficialLeaveProfile(ctx, deps),
      yearOf(ctx),
      getPageViewerContext(ctx, deps),
    )
    show(ctx, deps, 'personnel/leave/person', model)
  })
}
