import {type Ability, can, type Tx} from '#core'
import {conflict, invalid, type Keys, pluckIds, Refusal} from '#lib'
import {
  type CleanedUpload,
  type FileTable,
  filesOfRecord,
  filesOfRecords,
  hasAnonymisedFileName,
  readFilesAsUploads,
  storeFile,
  stripUploadMetadata,
} from '#services/files'
import {type JobRunner, rebuildDerivedKeys} from '#services/jobs'
import {hashReceiptCode, newReceiptCode} from '#services/portal'
import {buildFieldError} from '#web/fields'
import type {PetitionerContactInput} from '../entry/entry.fields.ts'
import {buildPetitioner, petitionerIdentityFields, validatePetitioner} from '../entry/entry.ts'
import {redactReferrals, removeReferralEnclosures} from '../link/redaction.ts'
import {loadPetitioner, matters, petitioners} from '../matter/matter.store.ts'
import {matterNoteSubject, matterSubject} from '../matter/matter.ts'
import {
  buildPetitionerIndexes,
  decryptPetitionerIdentity,
  emptyIdentityColumns,
  encryptPetitionerIdentity,
  isProtectedPetitioner,
  type PetitionerIdentity,
  petitionerSubject,
} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {listMatterNotesByKind} from '../notification/notification.store.ts'
import {listMatterTextRows, updateMatterTextRow} from '../redaction/redaction.store.ts'
import {redactPetitionerFromReason, redactProtectedPetitioners} from './naming.ts'
import {listJoinedPetitioners, moveToRestrictedPetitionerFiles} from './petitioner.store.ts'

/**
 * Decrypts a petitioner's identity and records the reason in the audit trail. The head of the centre also gets access
 * to the sealed files.
 * @throws Refusal forbidden; invalid; conflict if there is nothing to reveal
 */
export async function revealPetitioner(tx: Tx, keys: Keys, id: string, {reason}: {reason: string}) {
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  const identity = decryptPetitionerIdentity(keys, await loadPetitioner(tx.db, id))
  const opensFiles = can(tx.ability, 'settle', matterSubject, matter)
  const files = opensFiles ? await filesOfRecord(tx.db, petitionerSubject, id) : []
  if (!identity && files.length === 0) throw conflict('desk.problem.nobody')
  matters.tell(tx, matter, 'revealed', {reason})
  return {identity, hasFiles: files.length > 0}
}

/**
 * Issues a new receipt code and invalidates the old code. This is refused for an anonymous petitioner, who cannot prove
 * that the matter is theirs.
 */
export async function replaceMatterReceiptCode(
  tx: Tx,
  keys: Keys,
  id: string,
  {reason}: {reason: string},
): Promise<string> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  const row = await loadPetitioner(tx.db, id)
  const code = newReceiptCode()
  if (row.identitySealed === null) throw conflict('desk.problem.nobody')
  await petitioners.change(tx, row, {receiptHash: hashReceiptCode(keys, code)}, 'code-replaced', {
    unitId: matter.unitId,
    reason,
  })
  return code
}

/**
 * Merges corrected details into a petitioner's stored identity. A blank field keeps its stored value unless it is
 * marked for erasure. Staff can thus correct one detail without being shown the others.
 */
const mergeIdentity = (previous: PetitionerIdentity | null, input: Partial<PetitionerContactInput>) =>
  Object.fromEntries(
    petitionerIdentityFields.map((part) => [
      part,
      input[part] ?? (input.erase?.includes(part) ? null : (previous?.[part] ?? null)),
    ]),
  ) as PetitionerIdentity

/**
 * Validates a correction of a petitioner's details. Only the head of the centre may lift a petitioner's
 * confidentiality.
 */
export function validatePetitionerCorrection(
  ability: Ability,
  matter: MatterTable,
  previous: PetitionerIdentity | null,
  input: Partial<PetitionerContactInput>,
) {
  const staysSecret = matter.petitionerKind === 'secret' && !can(ability, 'settle', matterSubject, matter)
  return [
    ...(staysSecret && input.petitionerKind !== 'secret'
      ? [buildFieldError('petitionerKind', 'desk.problem.headOnly')]
      : []),
    ...validatePetitioner({...input, ...mergeIdentity(previous, input)}),
  ]
}

export async function correctPetitioner(
  tx: Tx,
  keys: Keys,
  id: string,
  input: PetitionerContactInput,
  version: number,
) {
  const matter = await matters.lockForUpdate(tx, id, 'edit', version)
  const row = await loadPetitioner(tx.db, id)
  const previous = decryptPetitionerIdentity(keys, row)
  const problems = validatePetitionerCorrection(tx.ability, matter, previous, input)
  if (problems.length > 0) throw invalid(problems)
  // The former details can be recognised only before they are replaced.
  const reason = await redactPetitionerFromReason(tx.db, keys, id, input.reason)
  const {identity, columns} = buildPetitioner({...input, ...mergeIdentity(previous, input)})
  // `previous` is missing if the stored identity cannot be decrypted because its key is lost. In that case, overwrite
  // the stored identity only if the user has entered a new one.
  if (identity || previous)
    await petitioners.update(tx, row, identity ? encryptPetitionerIdentity(keys, id, identity) : emptyIdentityColumns)
  await matters.change(tx, matter, columns, 'petitioner-corrected', {reason})
  // If the petitioner has withdrawn consent to be named or has become confidential, remove all files enclosed with the
  // matter's referrals. Those files were chosen earlier and may identify the petitioner to an agency.
  if (columns.mayShare < matter.mayShare || (isProtectedPetitioner(columns) && !isProtectedPetitioner(matter)))
    await removeReferralEnclosures(tx, matter, 'all')
  if (!isProtectedPetitioner(columns)) return
  await restrictPetitionerFiles(tx, keys, matter)
  await redactPetitionersInOutgoingTexts(tx, keys, matter)
}

/**
 * Makes a copy of a stored file without its metadata. Returns null if the file cannot be cleaned, its key is lost, or
 * its type is no longer accepted.
 */
async function makeCleanCopy({db}: Tx, keys: Keys, file: FileTable) {
  try {
    const uploads = await Array.fromAsync(readFilesAsUploads({db, keys}, [file]))
    const [copy] = (await stripUploadMetadata(uploads)) as [CleanedUpload]
    return copy.isClean ? {...copy, wasCleaned: uploads.every(hasAnonymisedFileName)} : null
  } catch (error) {
    if (error instanceof Refusal) return null
    throw error
  }
}

/**
 * Protects the files that were stored before a petitioner became confidential. Each original moves to the petitioner's
 * sealed files, and a copy without metadata replaces it where possible. Nothing is deleted.
 */
export async function restrictPetitionerFiles(tx: Tx, keys: Keys, matter: MatterTable): Promise<void> {
  const notes = await listMatterNotesByKind(tx.db, [matter.id], ['added', 'note', 'mistaken'])
  const files = [
    ...(await filesOfRecords(tx.db, matterSubject, [matter.id])),
    ...(await filesOfRecords(tx.db, matterNoteSubject, pluckIds(notes))),
  ]
  for (const [at, file] of files.entries()) {
    const copy = await makeCleanCopy(tx, keys, file)
    if (copy?.wasCleaned) continue
    await moveToRestrictedPetitionerFiles(tx.db, file.id, matter.id)
    matters.tell(tx, matter, 'file-sealed')
    const owner = {subject: file.subject, subjectId: file.subjectId, unitId: file.unitId, sealWith: keys}
    // The upload size limit may have been lowered since the original file was stored. Passing `mediaType` exempts this
    // copy from that limit.
    if (copy)
      await storeFile(tx, {
        ...owner,
        name: copy.name.replace('1', `${at + 1}`),
        content: copy.content,
        mediaType: file.mediaType,
      })
  }
}

/**
 * Redacts confidential petitioners' details from a matter's referrals, which agencies can read. The caller must have
 * locked the matter.
 */
export async function redactPetitionersInReferrals(tx: Tx, keys: Keys, matter: MatterTable): Promise<void> {
  const petitioners = await listJoinedPetitioners(tx.db, keys, matter)
  await redactReferrals(tx, matter.joinedToId ?? matter.id, (text) => redactProtectedPetitioners(text, petitioners))
}

/**
 * Redacts confidential petitioners' details from the referrals, and from a consumer dispute's texts, which the business
 * reads. The caller must have locked the matter, and records an event.
 */
export async function redactPetitionersInOutgoingTexts(tx: Tx, keys: Keys, matter: MatterTable): Promise<void> {
  await redactPetitionersInReferrals(tx, keys, matter)
  const petitioners = await listJoinedPetitioners(tx.db, keys, matter)
  const hide = (text: string) => redactProtectedPetitioners(text, petitioners)
  for (const row of await listMatterTextRows(tx.db, matter.joinedToId ?? matter.id))
    if (row.table === 'consumerDispute' && row.texts.some(([, text]) => hide(text) !== text))
      await updateMatterTextRow(
        tx.db,
        row,
        row.texts.map(([column, text]) => [column, hide(text)]),
      )
}

/**
 * A job that rebuilds the petitioners' blind indexes. A petitioner whose identity cannot be decrypted keeps the
 * existing indexes.
 */
export const rebuildPetitionerBlindIndexes: JobRunner = async (deps, run) => {
  await rebuildDerivedKeys(deps, run, 'petitioner', (row) => {
    const identity = decryptPetitionerIdentity(deps.keys, row)
    return identity ? buildPetitionerIndexes(deps.keys, identity) : {}
  })
  return run.signal.aborted ? null : {}
}
