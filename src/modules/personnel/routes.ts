import {serveBulkAction} from '#services/bulk-actions'
import {serveList} from '#services/lists'
import type {PageRouteRegistrar} from '#web'
import {bulkActions} from './bulk-actions.ts'
import {certificateRoutes} from './certificate/certificate.routes.ts'
import {contractImportRoutes} from './contract/contract-import.routes.ts'
import {duplicateRoutes} from './duplicate/duplicate.routes.ts'
import {entryRoutes} from './entry/entry.routes.ts'
import {handoverRoutes} from './handover/handover.routes.ts'
import {importRoutes} from './import/import.routes.ts'
import {leaveRoutes} from './leave/leave.routes.ts'
import {liaisonRoutes} from './liaison/liaison.routes.ts'
import {officialFileRoutes} from './official/file/index.ts'
import {officialRoutes} from './official/list/list.routes.ts'
import {annexRoutes} from './order/annex/annex.routes.ts'
import {orderCorrectionRoutes} from './order/correction/correction.routes.ts'
import {orderDraftRoutes} from './order/draft/draft.routes.ts'
import {orderLineFactRoutes} from './order/facts/facts.routes.ts'
import {orderLineRoutes} from './order/line/line.routes.ts'
import {newcomerRoutes} from './order/newcomer/newcomer.routes.ts'
import {orderList} from './order/order.list.ts'
import {orderRoutes} from './order/order.routes.ts'
import {fileOwnerRoutes} from './owner/owner.routes.ts'
import {establishmentRoutes} from './position/establishment.routes.ts'
import {positionRoutes} from './position/position.routes.ts'
import {positionFillRoutes} from './position/position-fill.routes.ts'
import {positionImportRoutes} from './position/position-import.routes.ts'
import {probationEvaluationRoutes} from './probation/evaluation.routes.ts'
import {unstartedProbationRoutes} from './probation/unstarted.routes.ts'
import {personnelRecordRoutes} from './record/official-record.routes.ts'
import {retirementRoutes} from './retirement/retirements.routes.ts'
import {staffDirectoryRoutes} from './staff-directory/staff-directory.routes.ts'
import {unitRoutes} from './unit/unit.routes.ts'

/** All pages of this module. The first route that matches an address is used. */
export const routes: PageRouteRegistrar = (router, deps) => {
  for (const action of bulkActions) serveBulkAction(router, deps, action)
  officialRoutes(router, deps)
  contractImportRoutes(router, deps)
  retirementRoutes(router, deps)
  staffDirectoryRoutes(router, deps)
  unstartedProbationRoutes(router, deps)
  probationEvaluationRoutes(router, deps)
  importRoutes(router, deps)
  duplicateRoutes(router, deps)
  handoverRoutes(router, deps)
  entryRoutes(router, deps)
  fileOwnerRoutes(router, deps)
  certificateRoutes(router, deps)
  leaveRoutes(router, deps)
  positionFillRoutes(router, deps)
  positionImportRoutes(router, deps)
  positionRoutes(router, deps)
  establishmentRoutes(router, deps)
  officialFileRoutes(router, deps)
  personnelRecordRoutes(router, deps)
  unitRoutes(router, deps)
  serveList(router, deps, orderList)
  newcomerRoutes(router, deps)
  orderLineRoutes(router, deps)
  annexRoutes(router, deps)
  orderDraftRoutes(router, deps)
  orderCorrectionRoutes(router, deps)
  orderRoutes(router, deps)
  orderLineFactRoutes(router, deps)
  liaisonRoutes(router, deps)
}
