import type {Tx} from '#core'
import {conflict, idPattern, invalidField} from '#lib'
import {sanitiseFileName} from '#lib/file-kinds'
import {removeFile, storeFile} from '#services/files'
import type {Upload} from '#web'
import type {EvidenceTable, WorkingPaperTable} from '../engagement/tables.ts'
import {deleteReferencesTo} from './cross-reference.store.ts'
import {evidence, findEvidenceByHash, listAgencySentFiles, setEvidenceReplacedBy} from './evidence.store.ts'
import {formatEvidenceOrigin, maxAgencyEvidenceFiles} from './evidence-sent.ts'
import {lockWorkingPaperForEditing, updateWorkingPaperAsDraft} from './working-paper.actions.ts'
import {listWorkingPaperSignOffs} from './working-paper.store.ts'
import {signatureCoversEvidence} from './working-paper.ts'

/**
 * Rejects a file whose content is already evidence in the engagement.
 * @throws Refusal invalid at `field`
 */
async function assertNotDuplicate(
  tx: Tx,
  {engagementId}: WorkingPaperTable,
  sha256: string,
  field: string,
): Promise<void> {
  const there = await findEvidenceByHash(tx.db, engagementId, sha256)
  if (there) throw invalidField(field, 'paper.problem.sameContent', there)
}

/**
 * Stores an upload as evidence of the working paper. If `replaced` is given, the upload becomes the next version of
 * that evidence.
 */
async function saveEvidence(
  tx: Tx,
  paper: WorkingPaperTable,
  {name, content}: Upload,
  replaced: EvidenceTable | null,
): Promise<void> {
  const {sha256} = content
  await assertNotDuplicate(tx, paper, sha256, 'file')
  const subject = {subject: 'WorkingPaper', subjectId: paper.id, unitId: paper.unitId}
  const row = {
    engagementId: paper.engagementId,
    unitId: paper.unitId,
    paperId: paper.id,
    fileId: await storeFile(tx, {name, content, ...subject}),
    name: sanitiseFileName(name),
    edition: (replaced?.edition ?? 0) + 1,
    replacesId: replaced?.id ?? null,
    sha256,
  }
  if (replaced) {
    const before = {file: replaced.name, sha256: replaced.sha256, edition: replaced.edition}
    await setEvidenceReplacedBy(tx.db, replaced.id, await evidence.add(tx, row, 'evidence-replaced', {before}))
  } else await evidence.add(tx, row, 'evidence-added')
  await updateWorkingPaperAsDraft(tx, paper)
}

/** @throws Refusal invalid at `file`: not an accepted type, too large, or already in the engagement */
export async function addEvidence(tx: Tx, engagementId: string, paperId: string, upload: Upload): Promise<void> {
  const {paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, null)
  await saveEvidence(tx, paper, upload, null)
}

/**
 * Attaches files that an agency sent to the working paper as evidence, without copying them.
 * @throws Refusal invalid at `sent`: no file is selected, or a file is not available to this engagement or is already
 * evidence in it
 */
export async function attachAgencyFilesAsEvidence(
  tx: Tx,
  engagementId: string,
  paperId: string,
  ids: string[],
): Promise<void> {
  const {engagement, paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, null)
  if (ids.length === 0) throw invalidField('sent', 'form.choiceRequired')
  const known = ids.length <= maxAgencyEvidenceFiles && ids.every((id) => idPattern.test(id))
  const files = known ? await listAgencySentFiles(tx.db, engagement, {ids}) : []
  if (files.length !== ids.length) throw invalidField('sent', 'form.choiceUnknown')
  const distinct = new Map(files.map((file) => [file.sha256, file]))
  for (const file of [...distinct.values()].reverse()) {
    const {id: fileId, name, sha256, origin} = file
    await assertNotDuplicate(tx, paper, sha256, 'sent')
    const row = {engagementId, unitId: paper.unitId, paperId, fileId, name, edition: 1, sha256, origin}
    await evidence.add(tx, {...row, originWords: formatEvidenceOrigin(file, engagementId, 'th')}, 'evidence-added')
  }
  await updateWorkingPaperAsDraft(tx, paper)
}

/** Replaces an evidence file with a new version. The old version and its cross-references are kept. */
export async function replaceEvidence(
  tx: Tx,
  engagementId: string,
  paperId: string,
  evidenceId: string,
  upload: Upload,
): Promise<void> {
  const {paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, null)
  const old = await evidence.locked(tx, evidenceId, null, {paperId})
  if (old.replacedById !== null) throw conflict('paper.problem.replacedAlready')
  await saveEvidence(tx, paper, upload, old)
}

/**
 * Removes an evidence file that no signature covers. If the file replaced an earlier version, that version becomes
 * current again.
 */
export async function removeEvidence(tx: Tx, engagementId: string, paperId: string, evidenceId: string): Promise<void> {
  const {paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, null)
  const row = await evidence.locked(tx, evidenceId, null, {paperId})
  if (row.replacedById !== null) throw conflict('paper.problem.replacedAlready')
  if ((await listWorkingPaperSignOffs(tx.db, paperId)).some((signature) => signatureCoversEvidence(signature, row.id)))
    throw conflict('paper.problem.signatureRests')
  await deleteReferencesTo(tx.db, engagementId, row.id)
  if (row.replacesId !== null) await setEvidenceReplacedBy(tx.db, row.replacesId, null)
  await evidence.remove(tx, row, 'evidence-removed')
  if (row.origin === null) await removeFile(tx, row.fileId)
  await updateWorkingPaperAsDraft(tx, paper)
}
