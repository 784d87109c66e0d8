// The risk assessments of the example province.
import type {Deps, Tx} from '#core'
import {auditUnits} from '#modules/audit'
import {concludeAssessment, giveOpinion} from '#modules/audit/planning/risk/risk-assessment.actions.ts'
import {carryScores} from '#modules/audit/planning/risk/risk-carry.actions.ts'
import {auditablesOfYear} from '#modules/audit/planning/universe/auditable.store.ts'
import {addDays, type Day, fiscalYearOf} from '#thai'
import {actingOn} from '../acting.ts'
import {factorOrder, things} from './things.ts'

export const unitOf = async (tx: Tx): Promise<string> => (await auditUnits(tx.db))[0]?.id ?? ''

/** In the latest year it keeps its score. */
const unchanged = things.find(({kind}) => kind === 'assets')

/** Two auditors score each item. Risks become lower over the years as items are audited. */
export async function assess(deps: Deps, year: number, day: Day): Promise<void> {
  const act = actingOn(deps, day)
  const years = fiscalYearOf(deps.clock.today()) - year
  for (const account of ['chief-auditor', 'auditor'] as const)
    await act(account, async (tx) => {
      for (const row of await auditablesOfYear(tx.db, await unitOf(tx), year)) {
        const thing = things.find(({name}) => name === row.name)
        if (!thing || (years === 0 && thing === unchanged)) continue
        const scores = thing.scores[account].map((score, at) =>
          years > 0 && at === 1 && score < 3 ? score + 1 : score,
        )
        const byFactor = Object.fromEntries(factorOrder.map((key, at) => [key, scores[at] ?? 1]))
        const input = byFactor as Record<(typeof factorOrder)[number], number>
        await giveOpinion(tx, row.id, {...input, reason: thing.reason, evidence: null})
      }
    })
  const concluded = addDays(day, 7)
  await actingOn(deps, concluded)('chief-auditor', async (tx) => {
    const unitId = await unitOf(tx)
    const left = (await auditablesOfYear(tx.db, unitId, year)).filter(({risk}) => risk === null).map(({id}) => id)
    if (left.length > 0) await carryScores(tx, unitId, {year, things: left, reason: 'ผู้รับผิดชอบและวิธีทำงานไม่เปลี่ยน'})
    await concludeAssessment(tx, unitId, {
      year,
      summary: 'เรื่องที่มีความเสี่ยงสูงเป็นโครงการวงเงินสูง การจัดซื้อเวชภัณฑ์ และเงินทดรองราชการ',
    })
  })
}
