// Whoever may read an entry may also read its documents and its events.
import {canSome, type RecordKind, translator} from '#core'
import {kindsOfEntries, visibleEntryIds, visibleFamilyIds} from './entry.store.ts'

const names: RecordKind['names'] = async (db, ids, lang) => {
  const t = translator(lang)
  const kinds = await kindsOfEntries(db, ids)
  return new Map([...kinds].map(([id, kind]) => [id, t(`entry.kind.${kind}.one`)]))
}

const entry: RecordKind = {
  label: 'entry.record',
  readable: (db, ability) => (canSome(ability, 'read', 'Official') ? visibleEntryIds(db, ability) : null),
  names,
  confidential: true,
}

const family: RecordKind = {
  label: 'entry.familyRecord',
  readable: (db, ability) => (canSome(ability, 'read', 'OfficialFamily') ? visibleFamilyIds(db, ability) : null),
  names,
  confidential: true,
}

export const entryRecords: Record<string, RecordKind> = {OfficialEntry: entry, OfficialFamily: family}
