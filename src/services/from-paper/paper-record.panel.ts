// The panel on a record's page that lists the actions done on paper and entered later. It shows who entered each action
// and when, and links to the scans.

import {translator} from '#core'
import {listFileViewsForUser} from '#services/files'
import {findReadableRecordIds} from '#services/history'
import type {PanelLoader} from '#web'
import {listPaperEntries} from './paper-record.store.ts'
import {loadPaperActionHandler, loadPaperEntryLabel, paperEntryPath, parseScanIds} from './paper-record.ts'
import {formatSignerNote} from './signer.page.ts'

export const loadPaperEntryPanels: PanelLoader = async (deps, {ability}, record, lang) => {
  const {db} = deps
  const all = await listPaperEntries(db, {subject: record.subject, id: record.id})
  const entries = all.filter(({act}) => !record.paperAct || act === record.paperAct)
  // Access is checked here, because some pages show part of a record to users who may not read its history and files.
  if (entries.length === 0 || (await findReadableRecordIds(deps, ability, entries)).size === 0) return []
  const t = translator(lang)
  const files = await listFileViewsForUser(deps, ability, {subject: record.subject, id: record.id}, t)
  const acts = entries.map(async (entry) => {
    const act = await loadPaperActionHandler(deps.modules, entry.act)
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
      correct: mayEdit ? `${paperEntryPath(entry.id)}/correction` : null,
      parts: mayEdit && act.parts ? await act.parts(db, entry, t) : [],
      withdraw: mayEdit && act.withdraw ? `${paperEntryPath(entry.id)}/withdrawal` : null,
    }
  })
  return [{view: 'from-paper/_panel', model: {acts: await Promise.all(acts)}}]
}
