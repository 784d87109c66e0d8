import type {Deps} from '#core'
import {beginEdition, draftOf, proposePlan} from '#modules/audit/planning/plan/annual-audit-plan.actions.ts'
import {planOfYear} from '#modules/audit/planning/plan/annual-audit-plan.store.ts'
import {leaveOut, removeItem} from '#modules/audit/planning/plan/plan-item.actions.ts'
import {itemsOf} from '#modules/audit/planning/plan/plan-item.store.ts'
import {sign} from '#services/approvals'
import {addDays, fiscalYearEnd} from '#thai'
import {actingOn} from '../acting.ts'
import type {Deed} from './engagement-deeds.ts'
import {unitOf} from './risks.ts'

const reason = 'เลื่อนการตรวจเนื่องจากอุทกภัย และมีงานตรวจเพิ่มตามคำสั่งผู้ว่าราชการจังหวัด'

/** After a flood the governor approves an edition of the plan without its last two audits. */
export function planCut(deps: Deps, year: number): Deed {
  const on = addDays(fiscalYearEnd(year), -90)
  const act = actingOn(deps, on)
  async function does() {
    const approvalRequestId = await act('chief-auditor', async (tx, then) => {
      const planId = (await planOfYear(tx.db, await unitOf(tx), year))?.id ?? ''
      await beginEdition(tx, planId, {reason})
      const {edition} = await draftOf(tx, planId)
      for (const {id, auditableId} of (await itemsOf(tx.db, edition.id)).slice(-2)) {
        await removeItem(tx, planId, id)
        await leaveOut(tx, planId, auditableId ?? '', {reason})
      }
      return proposePlan(tx, then, planId, {route: 'governor', note: null})
    })
    await act('governor', (tx, then) =>
      sign(tx, then, approvalRequestId, {outcome: 'approve', words: null, returnTo: null, version: 1}),
    )
  }
  return {on, does}
}
