import {can} from '#core'
import type {ResponsibilityKind} from '#services/handover'
import {itemPath, itemSubject} from './duty.ts'
import {passItem} from './item/item.actions.ts'
import {itemsOwnedBy} from './item/owner.store.ts'

const dutyItem: ResponsibilityKind = {
  label: 'duty.many',
  columns: ['duty_item.owner_id'],
  of: async (db, {officialId}, _, t) =>
    (await itemsOwnedBy(db, officialId)).map((row) => ({
      id: row.id,
      label: `${row.code} ${t('dutyItem.taskOf', {title: row.title, kind: row.kind, year: row.fiscalYear})}`,
      href: itemPath(row.id),
      mayRead: (ability) => can(ability, 'read', itemSubject, row),
      mayPass: (ability) => can(ability, 'edit', itemSubject, row),
    })),
  pass: (tx, {id, to}) => passItem(tx, id, to?.accountId ?? ''),
}

export const responsibilities = {dutyItem}
