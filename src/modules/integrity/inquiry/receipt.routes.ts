import {type Deps, recordReadAccess} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {type Ctx, parseQueryParams, type Routes} from '#web'
import {dockets} from '../docket/docket.store.ts'
import {requireDocket} from '../docket/lock.ts'
import {buildBlankStepSheet, docketStepDocumentTemplate} from '../step/paper.ts'
import {resolveStepAccused} from '../step/step.actions.ts'
import {inquiryOrderReceiptPath} from './committee.page.ts'
import {buildInquiryOrderReceipt, orderServedStep} from './informing.ts'
import {findActiveInquiryCommittee} from './stage.ts'

export function inquiryOrderReceiptRoutes(router: Routes, deps: Deps): void {
  router.get(inquiryOrderReceiptPath(':id'), (ctx) => showReceipt(ctx, deps))
}

/**
 * Shows the blank receipt for an appointment order. The officer takes the receipt along to serve the order, so it is
 * printed before the service is recorded.
 */
async function showReceipt(ctx: Ctx, deps: Deps): Promise<void> {
  const opened = await requireDocket(ctx, deps)
  const {docket} = opened
  const {caller} = ctx.state
  const {db} = deps
  const who = resolveStepAccused(orderServedStep, opened, parseQueryParams(ctx).accused ?? null)
  const at = {...opened, who, today: deps.clock.today(), deps, db, ability: caller.ability}
  if (!findActiveInquiryCommittee(at)) throw notFound()
  await recordReadAccess(deps, caller, async (tx) => dockets.tell(tx, docket, 'viewed'))
  const {office} = await loadOfficeNames(deps, db, docket.unitId)
  await showDocument(
    ctx,
    deps,
    docketStepDocumentTemplate.view,
    buildBlankStepSheet(docket, {...(await buildInquiryOrderReceipt(at)), office}),
  )
}
