// Makes the public copies of files that are stored as evidence.
import {type Deps, transact, translator} from '#core'
import {
  filesOfRecord,
  listPublishedFiles,
  nullIfUnreadable,
  type PublicCopies,
  preparePublicCopies,
  readFilesAsUploads,
  storePublicCopies,
} from '#services/files'
import type {JobRunner} from '#services/jobs'
import {dutyEvidenceSubject} from '../duty.ts'
import {withdrawDisclosure} from './disclosure.actions.ts'
import {findDisclosure, listPublicFileEditions} from './disclosure.store.ts'

export async function prepareEvidenceCopies(deps: Deps, evidenceId: string): Promise<PublicCopies> {
  const files = await filesOfRecord(deps.db, dutyEvidenceSubject, evidenceId)
  const copies = await preparePublicCopies(readFilesAsUploads(deps, files)).catch(nullIfUnreadable)
  return copies ?? {contents: new Map(), problems: [{key: 'openness.problem.damagedFile'}], questions: []}
}

/**
 * The job that makes the public copies of files that earlier releases published as they were uploaded. An edition is
 * withdrawn, which reopens its item, if a file would be refused or would raise a question that nobody has answered.
 */
export const copyEarlierPublishedFiles: JobRunner = async (deps, {caller, signal}) => {
  const t = translator('th')
  for (const {id, itemId, evidenceId} of await listPublicFileEditions(deps.db)) {
    if (signal.aborted) return null
    const files = await filesOfRecord(deps.db, dutyEvidenceSubject, evidenceId)
    if ((await listPublishedFiles(deps.db, files)).length === files.length) continue
    const copies = await prepareEvidenceCopies(deps, evidenceId)
    const [cause] = [...copies.problems, ...copies.questions]
    await transact(deps, caller, async (tx) => {
      if ((await findDisclosure(tx.db, itemId, id))?.state !== 'standing') return
      if (!cause) return storePublicCopies(tx, deps, files, copies)
      await withdrawDisclosure(tx, itemId, id, t('openness.withdrawnByUpgrade', {cause: t(cause.key, cause.values)}))
    })
  }
  return {}
}
