// The panel on a record's page that shows which acts were recorded from paper, when and by whom, with their scans.

import {translator} from '#core'
import {filesSeenBy} from '#services/files'
import {readableRecords} from '#services/history'
import type {PanelsFor} from '#web'
import {paperEntriesOf} from './paper-record.store.ts'
import {actLabel, entryPath, paperAct, scansOf} from './paper-record.ts'
import {signerNote} from './signer.page.ts'

export const paperPanels: PanelsFor = async (deps, {ability}, record, lang) => {
  const {db} = deps
  const all = await paperEntriesOf(db, {subject: record.subject, id: record.id})
  const entries = all.filter(({act}) => !record.paperAct || act === record.paperAct)
  // Access is checked here, because some pages show part of a record to users who may not read its history and files.
  if (entries.length === 0 || (await readableRecords(deps, ability, entries)).size === 0) return []
  const t = translator(lang)
  const files = await filesSeenBy(deps, ability, {subject: record.subject, id: record.id}, t)
  const acts = entries.map(async (entry) => {
    const act = await paperAct(deps.modules, entry.act)
    const mayEdit = await act.mayKeep?.(db, ability, entry)
    const {doneOn, paperNumber, signer, recordedOn, recordedByName} = entry
    return {
      label: t(await actLabel(deps, entry)),
      doneOn,
      paperNumber,
      signer,
      signerNote: signerNote(entry, t),
      recordedOn,
      recordedBy: recordedByName,
      scans: files.filter(({id}) => scansOf(entry).includes(id)),
      shared: scansOf(entry).flatMap((id) => (files.some((file) => file.id === id) ? [] : `/files/${id}`)),
      correct: mayEdit ? `${entryPath(entry.id)}/correction` : null,
      parts: mayEdit && act.parts ? await act.parts(db, entry, t) : [],
      withdraw: mayEdit && act.withdraw ? `${entryPath(entry.id)}/withdrawal` : null,
    }
  })
  return [{view: 'from-paper/_panel', model: {acts: await Promise.all(acts)}}]
}
