// The legal hold queries that nightly jobs need before deleting data.
import type {Reader} from '#core'
import type {Day} from '#thai'
import type {JobRunner} from './job.ts'

declare module '#core' {
  interface Database {
    legalHold: LegalHoldTable
  }
}

/**
 * A legal hold. With the scope `person`, `kind` is null. With the scope `record`, `recordId` and `reference` identify
 * the record.
 */
export type LegalHoldTable = {
  id: string
  unitId: string
  scope: 'record' | 'person' | 'kind'
  kind: string | null
  recordId: string | null
  reference: string | null
  person: string | null
  reason: string
  placedBy: string | null
  releasedOn: Day | null
  releaseReason: string | null
  recordedAt: string
  recordedByName: string
  version: number
}

/**
 * Lists the active legal holds (orders not to delete data) that may apply to records of this type. Holds on a person
 * are always included.
 */
export const listActiveLegalHolds = (db: Reader, kind: string): Promise<LegalHoldTable[]> =>
  db
    .selectFrom('legalHold')
    .selectAll()
    .where('releasedOn', 'is', null)
    .where((where) => where('kind', '=', kind).or('scope', '=', 'person'))
    .execute()

/** Skips a job that deletes uploaded tables and exports while these are under a legal hold. */
export const skipUnderLegalHold =
  (job: JobRunner): JobRunner =>
  async (deps, run) =>
    (await listActiveLegalHolds(deps.db, 'working-copy')).some(({scope}) => scope === 'kind')
      ? {held: true}
      : job(deps, run)
