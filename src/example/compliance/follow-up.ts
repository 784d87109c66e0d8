import type {Deps} from '#core'
import {requestException} from '#modules/compliance/follow-up/exception.actions.ts'
import {assign, explain} from '#modules/compliance/follow-up/follow-up.actions.ts'
import {accountIdOf} from '#services/accounts'
import {sign} from '#services/approvals'
import {addDays} from '#thai'
import {actingOn} from '../acting.ts'

/** A wrong day of retirement is assigned, and a late evaluation of probation is explained and excepted. */
export async function followUp(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const as = actingOn(deps, today)
  const breachOf = (ruleId: string) =>
    deps.db
      .selectFrom('ruleResult')
      .select('id')
      .where((where) => where.and({ruleId, outcome: 'breached'}))
      .orderBy('label')
      .executeTakeFirst()
  const misdated = await breachOf('civil-service/retirement-date')
  const assignment = {
    assigneeId: (await accountIdOf(deps.db, 'hr-officer')) ?? null,
    assigneeName: null,
    assignedOn: today,
    dueOn: addDays(today, 10),
    instruction: 'ตรวจสอบกับ ก.พ.7 แล้วแก้ไขวันพ้นจากราชการ',
  }
  if (misdated) await as('hr-head', (tx) => assign(tx, deps, misdated.id, assignment, 0))

  const late = await breachOf('civil-service/probation-evaluated')
  if (!late) return
  const explanation = 'ประธานกรรมการประเมินย้ายไปจังหวัดอื่น อยู่ระหว่างแต่งตั้งคณะกรรมการชุดใหม่'
  const empty = {actionTaken: null, correctedOn: null, files: [], wrongScans: [], reason: null}
  await as('hr-officer', (tx) => explain(tx, deps, late.id, {...empty, explanation}, 0))
  const grounds = {justification: explanation, evidence: 'คำสั่งย้ายประธานกรรมการประเมิน', untilOn: addDays(today, 30)}
  const id = await as('hr-head', (tx) => requestException(tx, deps, late.id, {...grounds, route: null, files: []}))
  await as('governor', (tx) => sign(tx, deps, id, {outcome: 'approve', words: null, returnTo: null, version: 1}))
}
