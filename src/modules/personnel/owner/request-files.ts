import type {Tx} from '#core'
import type {Keys} from '#lib'
import {copyFiles, filesOfRecord} from '#services/files'
import {type EntryKind, subjectOf} from '../entry/entry-kind.ts'
import {requestShown} from './owner.store.ts'

/**
 * Gives an entry the evidence of the request that it answers. Evidence for another kind of entry stays behind, because
 * other people may read this one.
 */
export async function copyEvidence(tx: Tx, keys: Keys, requestId: string, kind: EntryKind, entryId: string) {
  const request = await requestShown(tx.db, tx.ability, requestId)
  if (request?.about !== kind.name) return
  const files = await filesOfRecord(tx.db, 'CorrectionRequest', requestId)
  await copyFiles(tx, keys, files, {subject: subjectOf(kind), subjectId: entryId, unitId: request.unitId})
}
