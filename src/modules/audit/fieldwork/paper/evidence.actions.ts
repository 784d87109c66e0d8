// A file that supports several working papers is stored once, and each paper has its own evidence row for it. Replacing
// or removing it in one paper therefore changes neither the other papers nor their signatures.
import type {Tx} from '#core'
import {conflict, idPattern, invalidField} from '#lib'
import {sanitiseFileName} from '#lib/file-kinds'
import {removeFile, storeFile} from '#services/files'
import type {Upload} from '#web'
import type {EvidenceTable, WorkingPaperTable} from '../engagement/tables.ts'
import {deleteReferencesTo} from './cross-reference.store.ts'
import {
  evidence,
  listAgencySentFiles,
  listEvidenceByHash,
  listReusableEvidence,
  moveEvidenceFile,
  setEvidenceReplacedBy,
} from './evidence.store.ts'
import {formatEvidenceOrigin, maxAgencyEvidenceFiles} from './evidence-sent.ts'
import {lockWorkingPaperForEditing, updateWorkingPaperAsDraft} from './working-paper.actions.ts'
import {listWorkingPaperSignOffs} from './working-paper.store.ts'
import {signatureCoversEvidence} from './working-paper.ts'

/**
 * Rejects a file whose content is already evidence in the working paper.
 * @returns the evidence with that content in the engagement's other working papers
 * @throws Refusal invalid at `field`
 */
async function requireNewToPaper(tx: Tx, {id, engagementId}: WorkingPaperTable, sha256: string, field: string) {
  const same = await listEvidenceByHash(tx.db, engagementId, sha256)
  const own = same.find(({paperId}) => paperId === id)
  if (!own) return same
  const {reference, title, name, edition} = own
  throw invalidField(field, 'paper.problem.sameContent', {reference, title, name, edition})
}

/**
 * Stores an upload as evidence of the working paper. If `replaced` is given, the upload becomes the next version of
 * that evidence. Content that an auditor has uploaded for another paper is shared, under its first name.
 */
async function saveEvidence(
  tx: Tx,
  paper: WorkingPaperTable,
  {name, content}: Upload,
  replaced: EvidenceTable | null,
): Promise<void> {
  const {sha256} = content
  const stored = (await requireNewToPaper(tx, paper, sha256, 'file')).find(({origin}) => origin === null)
  const subject = {subject: 'WorkingPaper', subjectId: paper.id, unitId: paper.unitId}
  const row = {
    engagementId: paper.engagementId,
    unitId: paper.unitId,
    paperId: paper.id,
    fileId: stored?.fileId ?? (await storeFile(tx, {name, content, ...subject})),
    name: stored?.name ?? sanitiseFileName(name),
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

/** @throws Refusal invalid at `file`: not an accepted type, too large, or already in the working paper */
export async function addEvidence(tx: Tx, engagementId: string, paperId: string, upload: Upload): Promise<void> {
  const {paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, null)
  await saveEvidence(tx, paper, upload, null)
}

/**
 * Adds evidence of the engagement's other working papers to this one, without copying the files.
 * @throws Refusal invalid at `reused`: the evidence is not current in another paper, or is already in this one
 */
export async function reuseEvidence(tx: Tx, engagementId: string, paperId: string, ids: string[]): Promise<void> {
  const {paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, null)
  const chosen = (await listReusableEvidence(tx.db, paper)).filter(({id}) => ids.includes(id))
  if (chosen.length !== ids.length) throw invalidField('reused', 'form.choiceUnknown')
  for (const {fileId, name, sha256, origin, originWords} of new Map(chosen.map((it) => [it.sha256, it])).values()) {
    const file = {fileId, name, sha256, origin, originWords}
    await evidence.add(tx, {engagementId, unitId: paper.unitId, paperId, edition: 1, ...file}, 'evidence-added')
  }
  await updateWorkingPaperAsDraft(tx, paper)
}

/**
 * Attaches files that an agency sent to the working paper as evidence, without copying them.
 * @throws Refusal invalid at `sent`: a file is not available to this engagement, or is already in the working paper
 */
export async function attachAgencyFilesAsEvidence(
  tx: Tx,
  engagementId: string,
  paperId: string,
  ids: string[],
): Promise<void> {
  const {engagement, paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, null)
  const known = ids.length <= maxAgencyEvidenceFiles && ids.every((id) => idPattern.test(id))
  const files = known ? await listAgencySentFiles(tx.db, engagement, {ids}) : []
  if (files.length !== ids.length) throw invalidField('sent', 'form.choiceUnknown')
  const distinct = new Map(files.map((file) => [file.sha256, file]))
  for (const file of [...distinct.values()].reverse()) {
    const {id: fileId, name, sha256, origin} = file
    await requireNewToPaper(tx, paper, sha256, 'sent')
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
 * current again. The stored file is deleted once no working paper has it.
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
  if (row.origin === null) {
    const other = (await listEvidenceByHash(tx.db, engagementId, row.sha256)).find(({fileId}) => fileId === row.fileId)
    // A file is opened and destroyed through the paper that it is attached to, and this paper may now be deleted.
    if (other) await moveEvidenceFile(tx.db, row.fileId, paperId, other.paperId)
    else await removeFile(tx, row.fileId)
  }
  await updateWorkingPaperAsDraft(tx, paper)
}
