// Registers impairments and auditors' relatives as record types, so that users who may see them can read their history.
import {type Ability, canSome, type Reader, type RecordKind, visible} from '#core'
import {fullName} from '#thai'
import {loadAuditorNamesByRelativeId, selectVisibleRelativeIds} from './auditor-kin.store.ts'

const visibleImpairmentIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom(
      db
        .selectFrom('impairment')
        .innerJoin('engagement', 'engagement.id', 'impairment.engagementId')
        .select(['impairment.id', 'impairment.officialId', 'engagement.unitId'])
        .as('own'),
    )
    .select('own.id')
    .where(visible(ability, 'read', 'Impairment', 'own'))

async function impairmentNames(db: Reader, ids: string[]): Promise<Map<string, string>> {
  const rows = await db
    .selectFrom('impairment')
    .innerJoin('official', 'official.id', 'impairment.officialId')
    .select(['impairment.id', 'official.title', 'official.firstName', 'official.surname'])
    .where('impairment.id', 'in', ids)
    .execute()
  return new Map(rows.map((row) => [row.id, fullName(row)]))
}

export const teamRecords: Record<string, RecordKind> = {
  Impairment: {
    label: 'team.record.impairment',
    readable: (db, ability) => (canSome(ability, 'read', 'Impairment') ? visibleImpairmentIds(db, ability) : null),
    names: impairmentNames,
  },
  AuditorKin: {
    label: 'team.record.kin',
    readable: (db, ability) => (canSome(ability, 'read', 'AuditorKin') ? selectVisibleRelativeIds(db, ability) : null),
    names: loadAuditorNamesByRelativeId,
  },
}
