import {serveList} from '#services/lists'
import type {PageRouteRegistrar} from '#web'
import {lists} from './late-entry.list.ts'
import {monthlySignatureSheetPath} from './late-entry.ts'
import {showMonthlySignatureSheet} from './month.paper.ts'

export const lateEntryRoutes: PageRouteRegistrar = (router, deps) => {
  for (const list of lists) serveList(router, deps, list)
  router.get(monthlySignatureSheetPath, (ctx) => showMonthlySignatureSheet(ctx, deps))
}
