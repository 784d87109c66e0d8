import {sql} from 'kysely'
import type {Reader} from '#core'
import {sumIndicatorWeights} from '../indicator/indicator.ts'
import {openAgreementChangeStates} from './change.store.ts'
import {getEditionAfterChange} from './change.ts'

const duplicateCount = sql<number>`(select count(*) from agreement as other
  where other.unit_id = agreement.unit_id and other.fiscal_year = agreement.fiscal_year
  and other.framework = agreement.framework and coalesce(other.official_id, '') = coalesce(agreement.official_id, '')
  and other.state <> 'cancelled' and other.id <> agreement.id)`

const totalWeight = sql<number>`(select coalesce(sum(weight), 0) from indicator where agreement_id = agreement.id)`

/** Loads what the invariant checks of the agreements that are not cancelled. */
export async function loadAgreementStates(db: Reader, ids: string[]) {
  const rows = await db
    .selectFrom('agreement')
    .select([
      'id',
      'state',
      'makerSignedOn',
      'signedOn',
      duplicateCount.as('duplicateCount'),
      totalWeight.as('totalWeight'),
    ])
    .where('id', 'in', ids)
    .where('state', '<>', 'cancelled')
    .execute()
  const changes = await db
    .selectFrom('agreementChange')
    .select(['id', 'agreementId', 'makerSignedOn', 'signedOn'])
    .where('agreementId', 'in', ids)
    .where('state', '=', 'signed')
    .orderBy('edition')
    .execute()
  const pending = await db
    .selectFrom('agreementChange')
    .select(['agreementId', 'newEdition'])
    .where('agreementId', 'in', ids)
    .where('state', 'in', openAgreementChangeStates)
    .execute()
  const amendedWeights = new Map(
    pending.map((change) => [change.agreementId, sumIndicatorWeights(getEditionAfterChange(change).indicators)]),
  )
  const reports = await db
    .selectFrom('agreementReport')
    .select(['id', 'agreementId', 'endsOn', 'sentOn'])
    .where('agreementId', 'in', ids)
    .execute()
  return rows.map((row) => ({
    ...row,
    duplicateCount: Number(row.duplicateCount),
    totalWeight: Number(row.totalWeight),
    amendedWeight: amendedWeights.get(row.id) ?? 0,
    changes: changes.filter(({agreementId}) => agreementId === row.id),
    reports: reports.filter(({agreementId}) => agreementId === row.id),
  }))
}
