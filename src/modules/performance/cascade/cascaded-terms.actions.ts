// Keeps the terms of a cascaded indicator equal to those of the higher indicator, until the lower agreement edits them or
// is submitted. A difference that remains is shown to both parties as a deviation (`negotiation.ts`).
import type {Tx} from '#core'
import {agreements} from '../agreement/agreement.store.ts'
import {parseAgreementPeriods} from '../agreement/agreement.ts'
import type {AgreementScale} from '../framework/framework.ts'
import {indicatorAuditDefinition, listAgreementIndicators, overwriteIndicator} from '../indicator/indicator.store.ts'
import {parsePeriodTargets, serialisePeriodTargets} from '../indicator/measurement.ts'
import type {AgreementTable, IndicatorTable} from '../tables.ts'
import {listCarryingDraftIds} from './negotiation.store.ts'

/** The columns that follow. Those in one group fit only each other, so an edit of one stops them all. */
const termGroups = [
  ['name'],
  ['dataSource'],
  ['evidence'],
  ['measure', 'direction', 'targets', 'periodTargets', 'fraction'],
] as const

/** Returns a higher indicator as a lower agreement receives it. Targets are passed down only on the same scale. */
export function adaptToLowerAgreement(parent: IndicatorTable, scale: AgreementScale, lower: AgreementTable) {
  const periods = scale === lower.scale ? parseAgreementPeriods(lower) : []
  const {prorated, own} = parsePeriodTargets(parent)
  const shared = Object.entries(own).filter(([period]) => periods.includes(Number(period)))
  return {
    ...parent,
    targets: scale === lower.scale ? parent.targets : '[]',
    periodTargets: serialisePeriodTargets({prorated, own: Object.fromEntries(shared)}),
  }
}

/** Stores a changed indicator of an agreement on `scale`, and passes the change down to the drafts that carry it. */
export async function overwriteAndPassDown(
  tx: Tx,
  before: IndicatorTable,
  after: IndicatorTable,
  scale: AgreementScale,
) {
  await overwriteIndicator(tx.db, after)
  if (termGroups.flat().every((name) => before[name] === after[name])) return
  for (const id of await listCarryingDraftIds(tx.db, before.id)) {
    const lower = await agreements.locked(tx, id, null)
    const row = (await listAgreementIndicators(tx.db, id)).find(({parentId}) => parentId === before.id)
    if (!row || lower.state !== 'draft') continue
    const former = adaptToLowerAgreement(before, scale, lower)
    const current = adaptToLowerAgreement(after, scale, lower)
    const names = termGroups
      .flatMap((group) => (group.every((name) => row[name] === former[name]) ? group : []))
      .filter((name) => row[name] !== current[name])
    if (names.length === 0) continue
    const changes: Partial<IndicatorTable> = Object.fromEntries(names.map((name) => [name, current[name]]))
    await overwriteAndPassDown(tx, row, {...row, ...changes, version: row.version + 1}, lower.scale)
    agreements.tell(tx, lower, 'indicator-changed', indicatorAuditDefinition.changed(row, changes))
  }
}
