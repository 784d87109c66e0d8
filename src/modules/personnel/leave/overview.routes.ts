import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {serveList} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {type Ctx, getPageViewerContext, parseQueryParams, type Routes, show} from '#web'
import {readYearFilter} from '#web/fields'
import {leaveList} from './leave.list.ts'
import {requireOfficialLeaveProfile} from './leave.read.ts'
import {leavesPath, officialLeavePath} from './leave.ts'
import {leaveOverviewPage, officialLeavePage} from './overview.page.ts'
import {leaveYearList} from './year.list.ts'

export function leaveOverviewRoutes(router: Routes, deps: Deps): void {
  const yearOf = (ctx: Ctx) => readYearFilter(parseQueryParams(ctx)) ?? fiscalYearOf(deps.clock.today())
  router.get(leavesPath, async (ctx) => {
    if (!canSome(ctx.state.caller.ability, 'read', 'OfficialLeave')) throw notFound()
    show(ctx, deps, 'personnel/leave/index', await leaveOverviewPage(deps, getPageViewerContext(ctx, deps)))
  })
  serveList(router, deps, leaveList)
  serveList(router, deps, leaveYearList)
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
