import {type Parts, recordSeen} from '#core'
import {notFound} from '#lib'
import {officeNames} from '#services/approvals'
import {showDocument} from '#services/documents'
import {type Ctx, queryOf, type Routes} from '#web'
import {dockets} from '../docket/docket.store.ts'
import {openDocket} from '../docket/held.ts'
import {blankSheet, stepPaper} from '../step/paper.ts'
import {whoOf} from '../step/step.actions.ts'
import {receiptAddress} from './committee.page.ts'
import {orderServed, receiptOf} from './informing.ts'
import {sittingOf} from './stage.ts'

export function receiptRoutes(router: Routes, parts: Parts): void {
  router.get(receiptAddress(':id'), (ctx) => showReceipt(ctx as Ctx, parts))
}

/** It is taken along when the order is served, so it is printed before there is a step. */
async function showReceipt(ctx: Ctx, parts: Parts): Promise<void> {
  const opened = await openDocket(ctx, parts)
  const [{docket}, {caller}, {db}] = [opened, ctx.state, parts]
  const who = whoOf(orderServed, opened, queryOf(ctx).accused ?? null)
  const at = {...opened, who, today: parts.clock.today(), parts, db, ability: caller.ability}
  if (!sittingOf(at)) throw notFound()
  await recordSeen(parts, caller, async (work) => dockets.tell(work, docket, 'viewed'))
  const {office} = await officeNames(parts, db, docket.unitId)
  await showDocument(ctx, parts, stepPaper.view, blankSheet(docket, {...(await receiptOf(at)), office}))
}
