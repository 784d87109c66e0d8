import type {Deps} from '#core'
import {notFound} from '#lib'
import {exportRoutes, listExportRoutes} from '#services/exports'
import {serveList} from '#services/lists'
import type {Routes} from '#web'
import {exportOfficialsJob} from '../../abilities.ts'
import {contractList} from '../../contract/contract.list.ts'
import {eligibilityList} from '../../movement/eligibility.list.ts'
import {movementList} from '../../movement/movement.list.ts'
import {promotionList} from '../../movement/promotion.list.ts'
import {secondmentList} from '../../movement/secondment.list.ts'
import {probationList} from '../../probation/probation.list.ts'
import {staffList} from '../../roster/roster.list.ts'
import {officialPath, officialsPath, ownPersonnelFilePath, personnelWorkbookPath} from '../official.ts'
import {officialExportFormats, officialsSheet} from './list.export.ts'
import {officialSearchRoutes} from './search.routes.ts'

export function officialRoutes(router: Routes, deps: Deps): void {
  for (const list of [staffList, movementList, contractList, probationList]) {
    serveList(router, deps, list)
    listExportRoutes(router, deps, list)
  }
  serveList(router, deps, promotionList)
  serveList(router, deps, eligibilityList)
  serveList(router, deps, secondmentList)
  officialSearchRoutes(router, deps)
  router.get(ownPersonnelFilePath, (ctx) => {
    const {officialId} = ctx.state.caller.actor
    if (officialId === null) throw notFound()
    ctx.status = 303
    ctx.redirect(officialPath(officialId))
  })
  exportRoutes(router, deps, {
    list: officialsPath,
    under: personnelWorkbookPath,
    title: 'personnel.official.list.title',
    forms: officialExportFormats,
    job: exportOfficialsJob,
    sheetOf: officialsSheet,
  })
}
