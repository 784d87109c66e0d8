import {type Deps, transact} from '#core'
import {listAuditableAgencies} from '#modules/audit/agencies.ts'
import {recountYearAuditableAreas} from '#modules/audit/audit-year.store.ts'
import {auditables} from '#modules/audit/planning/universe/auditable.store.ts'
import type {AuditableTable} from '#modules/audit/tables.ts'
import {sortKey} from '#thai'
import {consoleCaller} from '../../console.ts'

/** Builds the form fields of an auditable area. `more` overrides single values. */
export const auditableInput = (agencyId: string, more: Record<string, string> = {}) => ({
  year: '2571',
  agencyId,
  kind: 'project',
  name: 'โครงการปรับปรุงถนน',
  budgetSource: 'province',
  budget: '1,500,000',
  disbursed: '',
  contract: '',
  detail: '',
  lastAuditedOn: '',
  openFindings: '',
  ...more,
})

/** Builds the form fields that give an auditable area the same risk score for every factor. */
export const riskScoreInput = (score: string, more: Record<string, string> = {}) => ({
  strategy: score,
  operations: score,
  finance: score,
  compliance: score,
  knowledge: score,
  reason: 'วงเงินสูงและไม่เคยตรวจ',
  evidence: '',
  ...more,
})

/**
 * Inserts `count` auditable areas into an audit unit's universe. `of` returns each row's own values from its index.
 * @returns Their ids.
 */
export async function insertManyAuditables(
  deps: Deps,
  unitId: string,
  count: number,
  of: (at: number, agencyIds: readonly string[]) => Partial<AuditableTable>,
): Promise<string[]> {
  const caller = await consoleCaller(deps)
  const known = await listAuditableAgencies(deps.db)
  const rows = Array.from({length: count}, (_, at) => {
    const row = {
      agencyId: unitId,
      name: `เรื่องที่ ${at}`,
      ...of(
        at,
        known.map(({id}) => id),
      ),
    }
    return {
      unitId,
      fiscalYear: 2571,
      kind: 'project',
      sortKey: sortKey(known.find(({id}) => id === row.agencyId)?.name ?? '', row.name),
      budgetSource: 'province',
      withinRemit: 1,
      openFindings: 0,
      assessors: 0,
      ...row,
    }
  })
  return transact(deps, caller, async (tx) => {
    const ids = await auditables.insertAll(tx, rows)
    for (const year of new Set(rows.map(({fiscalYear}) => fiscalYear)))
      await recountYearAuditableAreas(tx.db, unitId, year)
    tx.record({type: 'test.things.made', subject: 'AuditUnit', subjectId: unitId})
    return ids
  })
}
