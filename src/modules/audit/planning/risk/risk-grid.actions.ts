import type {Tx} from '#core'
import {idsOf, invalid} from '#lib'
import type {State} from '#web'
import {countYear} from '../../audit-year.store.ts'
import {factorKeys} from '../plan/planning-basis.ts'
import {auditables, idsOfYear} from '../universe/auditable.store.ts'
import {saveScores, yearToScore} from './risk-assessment.actions.ts'
import {opinionsOfAll} from './risk-assessment.store.ts'
import {scoresOf} from './risk-assessment.ts'
import {markOfOpinion, readGrid} from './risk-grid.ts'

/**
 * Saves the rows that an auditor changed, all or none. Those of his colleagues are not touched.
 * @throws Refusal not-found, forbidden; conflict: concluded or frozen; invalid, with all fields at once, and at
 * `<thing>.was` where he has saved other scores meanwhile
 */
export async function scoreGrid(tx: Tx, unitId: string, year: number, body: State['body']): Promise<void> {
  const basis = await yearToScore(tx, unitId, year)
  const {rows, problems} = readGrid(body, basis.scale)
  const ids = idsOf(rows)
  const there = await idsOfYear(tx.db, unitId, year, ids)
  const opinions = await opinionsOfAll(tx.db, ids)
  const ownOf = (id: string) => opinions.get(id)?.find(({accountId}) => accountId === tx.actor.accountId)
  const fresh = rows.filter(({id, mark}) => mark !== markOfOpinion(ownOf(id)))
  for (const {id, was} of fresh) {
    const own = ownOf(id)
    if (!there.has(id)) problems.push({field: '', message: {key: 'risk.problem.gone'}})
    else if (own && markOfOpinion(own) !== was) {
      const saved = [...factorKeys.map((key) => scoresOf(own)[key]), own.reason].join(' ').trim()
      problems.push({field: `${id}.was`, message: {key: 'risk.problem.meanwhile', values: {saved}}})
    }
  }
  if (problems.length > 0) throw invalid(problems)
  for (const {id, payload} of fresh) {
    const input = {...payload, reason: payload.reason ?? '', evidence: ownOf(id)?.evidence ?? null}
    await saveScores(tx, await auditables.lockForUpdate(tx, id, 'draft', null), basis, input)
  }
  if (fresh.length > 0) await countYear(tx.db, unitId, year)
}
