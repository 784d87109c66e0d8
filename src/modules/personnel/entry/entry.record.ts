// The record types of personnel file entries. A user who may read an entry may also read its events.
import {type Ability, can, canSome, type RecordKind, translator} from '#core'
import {fileDocumentsPermissionField} from '../abilities.ts'
import {findEntryOwner, loadEntryKindsById, selectVisibleFamilyEntryIds, visibleEntryIds} from './entry.store.ts'

const names: RecordKind['names'] = async (db, ids, lang) => {
  const t = translator(lang)
  const kinds = await loadEntryKindsById(db, ids)
  return new Map([...kinds].map(([id, kind]) => [id, t(`entry.kind.${kind}.one`)]))
}

/**
 * Returns true if an entry's attachments must be hidden from the user. Most need access to the whole file, because a
 * contract shows the pay, and a diploma or name change certificate shows the national ID and birth date.
 */
export const shouldHideEntryDocuments = (
  ability: Ability,
  kind: string,
  official: {id: string; unitId: string},
): boolean =>
  !['training', 'decoration', 'appraisal'].includes(kind) &&
  !can(ability, 'read', 'Official', official, fileDocumentsPermissionField)

const entry: RecordKind = {
  label: 'entry.record',
  readable: (db, ability) => (canSome(ability, 'read', 'Official') ? visibleEntryIds(db, ability) : null),
  names,
  confidential: true,
  async hidesFiles({db}, ability, id) {
    const owner = await findEntryOwner(db, id)
    return !owner || shouldHideEntryDocuments(ability, owner.kind, owner)
  },
}

const family: RecordKind = {
  label: 'entry.familyRecord',
  readable: (db, ability) =>
    canSome(ability, 'read', 'OfficialFamily') ? selectVisibleFamilyEntryIds(db, ability) : null,
  names,
  confidential: true,
}

export const personnelEntryRecordKinds: Record<string, RecordKind> = {OfficialEntry: entry, OfficialFamily: family}
