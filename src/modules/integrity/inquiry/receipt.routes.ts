import {type Deps, recordSeen} from '#core'
import {notFound} from '#lib'
import {officeNames} from '#services/approvals'
import {showDocument} from '#services/documents'
import {type Ctx, queryOf, type Routes} from '#web'
import {dockets} from '../docket/docket.store.ts'
import {openDocket} from '../docket/lock.ts'
import {blankSheet, stepTemplate} from '../step/paper.ts'
import {whoOf} from '../step/step.actions.ts'
import {receiptPath} from './committee.page.ts'
import {orderServed, receiptOf} from './informing.ts'
import {sittingOf} from './stage.ts'

export function receiptRoutes(router: Routes, deps: Deps): void {
  router.get(receiptPath(':id'), (ctx) => showReceipt(ctx, deps))
}

/**
 * Shows the blank receipt for an appointment order. The officer takes the receipt along to serve the order, so it is
 * printed before the service is recorded.
 */
async function showReceipt(ctx: Ctx, deps: Deps): Promise<void> {
  const opened = await openDocket(ctx, deps)
  const {docket} = opened
  const {caller} = ctx.state
  const {db} = deps
  const who = whoOf(orderServed, opened, queryOf(ctx).accused ?? null)
  const at = {...opened, who, today: deps.clock.today(), deps, db, ability: caller.ability}
  if (!sittingOf(at)) throw notFound()
  await recordSeen(deps, caller, async (tx) => dockets.tell(tx, docket, 'viewed'))
  const {office} = await officeNames(deps, db, docket.unitId)
  await showDocument(ctx, deps, stepTemplate.view, blankSheet(docket, {...(await receiptOf(at)), office}))
}
