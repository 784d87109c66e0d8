// Queries for the saved text and signed originals of a matter's letters. Each letter is stored under the ID of the
// record that it is about, such as a referral or a mediation.
import type {Reader, Writer} from '#core'
import {pluckIds, readJson} from '#lib'
import {matterSubject} from '../matter/matter.ts'

/** Returns the ids of a matter and of all its records that can have a letter. */
export async function listLetterOwnerRecordIds(db: Reader, matterId: string): Promise<string[]> {
  const links = db.selectFrom('link').select('id').where('matterId', '=', matterId)
  const rows = await links
    .unionAll(db.selectFrom('linkEntry').select('id').where('linkId', 'in', links))
    .unionAll(db.selectFrom('telling').select('id').where('matterId', '=', matterId))
    .unionAll(db.selectFrom('mediation').select('id').where('disputeId', '=', matterId))
    .execute()
  return [matterId, ...pluckIds(rows)]
}

export const listLetterWordings = (db: Reader, subjectIds: string[]) =>
  db.selectFrom('documentWording').selectAll().where('subjectId', 'in', subjectIds).orderBy('id', 'desc').execute()

/** Lists what was typed into the heads and feet of these letters. `texts` has the lines of all letters on a sheet. */
export async function listLetterHeads(db: Reader, subjectIds: string[], kind?: string) {
  const rows = await db
    .selectFrom('documentDraft')
    .select(['id', 'letters'])
    .where('subjectId', 'in', subjectIds)
    .$if(kind !== undefined, (query) => query.where('kind', '=', kind ?? ''))
    .execute()
  return rows.map(({id, letters}) => {
    const heads = letters ? readJson(letters) : []
    return {id, heads, texts: heads.flatMap((head) => Object.entries(head))}
  })
}

/**
 * Returns the ID of the most recently saved custom text for these document types, or '' if there is none. Both this
 * letter's own text and its unit's default text are considered. The editor also saves a version when only the head or the
 * signer changes, so the ID changes then too.
 */
export async function findLatestLetterWordingId(
  db: Reader,
  kinds: string[],
  {id, unitId}: {id: string; unitId: string},
) {
  const row = await db
    .selectFrom('documentWording')
    .select('id')
    .where('kind', 'in', kinds)
    .where((eb) => eb('subjectId', '=', id).or(eb('subjectId', 'is', null).and('unitId', '=', unitId)))
    .orderBy('id', 'desc')
    .executeTakeFirst()
  return row?.id ?? ''
}

const editionIds = (db: Reader, subjectIds: string[]) =>
  db.selectFrom('issuedPaper').select('id').where('subjectId', 'in', subjectIds)

export const listSignedLetterOriginals = (db: Reader, subjectIds: string[]) =>
  db.selectFrom('signature').selectAll().where('subjectId', 'in', editionIds(db, subjectIds)).execute()

/**
 * Applies the redaction function `hide` to letters' custom wording, typed heads and the changes noted by their signers.
 * Placeholders in braces are left intact. Returns whether any wording or head changed.
 */
export async function redactLetters(db: Writer, subjectIds: string[], hide: (text: string) => string) {
  let hasChanged = false
  for (const {id, wording: before} of await listLetterWordings(db, subjectIds)) {
    const wording = before?.replace(/\{[^{}]*\}|[^{}]+/g, (part) => (part.startsWith('{') ? part : hide(part))) ?? null
    if (wording === before) continue
    await db.updateTable('documentWording').set({wording}).where('id', '=', id).execute()
    hasChanged = true
  }
  for (const {id, heads, texts} of await listLetterHeads(db, subjectIds)) {
    if (texts.every(([, text]) => hide(text) === text)) continue
    const letters = JSON.stringify(heads, (_, value) => (typeof value === 'string' ? hide(value) : value))
    await db.updateTable('documentDraft').set({letters}).where('id', '=', id).execute()
    hasChanged = true
  }
  for (const {id, signerChanges} of await listSignedLetterOriginals(db, subjectIds))
    if (signerChanges && hide(signerChanges) !== signerChanges)
      await db
        .updateTable('signature')
        .set({signerChanges: hide(signerChanges)})
        .where('id', '=', id)
        .execute()
  return hasChanged
}

/**
 * Erases the content of these letters: their edited wording, their heads and the changes that signers made. Also
 * unlinks the scans of the signed letters. The caller must delete the scan files.
 */
export async function eraseLetterContent(db: Writer, subjectIds: string[]): Promise<void> {
  for (const table of ['documentWording', 'documentDraft'] as const)
    await db.deleteFrom(table).where('subjectId', 'in', subjectIds).execute()
  for (const {id} of await listSignedLetterOriginals(db, subjectIds))
    await db.updateTable('signature').set({scans: '[]', signerChanges: null}).where('id', '=', id).execute()
}

export const hasMatterRedactions = async (db: Reader, matterId: string): Promise<boolean> =>
  (await db
    .selectFrom('event')
    .select('id')
    .where('subject', '=', matterSubject)
    .where('subjectId', '=', matterId)
    .where('type', '=', 'damrongtham.matter.hidden')
    .executeTakeFirst()) !== undefined
