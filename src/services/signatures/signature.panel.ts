// What a record's page shows about its signatures from paper: who entered each and when, and the scans.

import {type Reader, type Translate, translator} from '#core'
import {listFileViewsForUser} from '#services/files'
import {findReadableRecordIds} from '#services/history'
import type {Day} from '#thai'
import type {PanelLoader} from '#web'
import {listPaperEntries, listPaperSignatures} from './signature.store.ts'
import {loadPaperEntryLabel, loadSignatureHandler, parseScanIds, signaturePath} from './signature.ts'
import type {SignatureTable} from './tables.ts'

export const loadPaperEntryPanels: PanelLoader = async (deps, {ability}, record, lang) => {
  const {db} = deps
  const all = await listPaperEntries(db, {subject: record.subject, id: record.id})
  const entries = all.filter(({act}) => !record.paperAct || act === record.paperAct)
  // Access is checked here, because some pages show part of a record to users who may not read its history and files.
  if (entries.length === 0 || (await findReadableRecordIds(deps, ability, entries)).size === 0) return []
  const t = translator(lang)
  const files = await listFileViewsForUser(deps, ability, {subject: record.subject, id: record.id}, t)
  const acts = entries.map(async (entry) => {
    const act = await loadSignatureHandler(deps.modules, entry.act)
    const mayEdit = await act.mayKeep?.(db, ability, entry)
    const {doneOn, paperNumber, signer, recordedOn, recordedByName} = entry
    return {
      label: t(await loadPaperEntryLabel(deps, entry)),
      doneOn,
      paperNumber,
      signer,
      signerNote: formatSignerNote(entry, t),
      recordedOn,
      recordedBy: recordedByName,
      scans: files.filter(({id}) => parseScanIds(entry).includes(id)),
      shared: parseScanIds(entry).flatMap((id) => (files.some((file) => file.id === id) ? [] : `/files/${id}`)),
      correct: mayEdit ? `${signaturePath(entry.id)}/correction` : null,
      parts: mayEdit && act.parts ? await act.parts(db, entry, t) : [],
      withdraw: mayEdit && act.withdraw ? `${signaturePath(entry.id)}/withdrawal` : null,
    }
  })
  return [{view: 'signatures/_panel', model: {acts: await Promise.all(acts)}}]
}

/** Returns a note saying that the signer is unverified, or who verified the scan. Returns null if neither applies. */
export const formatSignerNote = (
  {unverified, comparedByName: name}: Pick<SignatureTable, 'unverified' | 'comparedByName'>,
  t: Translate,
): string | null =>
  [unverified ? t('paperRecord.signer.unverified') : null, name && t('paperRecord.signer.comparedBy', {name})]
    .filter(Boolean)
    .join(' · ') || null

/**
 * Loads the notes to show beside paper signatures on these records: that the signer is unverified, or who checked the
 * scan. Use it on a page that displays the signers in its own layout.
 * @returns a function that finds the note for a signer's name and date
 */
export async function loadSignerNotes(db: Reader, subjectIds: string[], t: Translate) {
  const entries = subjectIds.length === 0 ? [] : await listPaperSignatures(db, subjectIds)
  return (name: string | null, day: Day | null): string | null => {
    const entry = entries.findLast(({signer, doneOn}) => signer === name && doneOn === day)
    return entry ? formatSignerNote(entry, t) : null
  }
}

export type SignerNotes = Awaited<ReturnType<typeof loadSignerNotes>>
