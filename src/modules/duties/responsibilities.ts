import {can} from '#core'
import type {ResponsibilityKind} from '#services/handover'
import {dutyItemPath, dutyItemSubject} from './duty.ts'
import {reassignDutyItem} from './item/item.actions.ts'
import {listOpenItemsByOfficial} from './item/owner.store.ts'

const dutyItem: ResponsibilityKind = {
  label: 'duty.many',
  columns: ['duty_item.owner_id'],
  of: async (db, {officialId}, _, t) =>
    (await listOpenItemsByOfficial(db, officialId)).map((row) => ({
      id: row.id,
      label: `${row.code} ${t('dutyItem.taskOf', {title: row.title, kind: row.kind, year: row.fiscalYear})}`,
      href: dutyItemPath(row.id),
      mayRead: (ability) => can(ability, 'read', dutyItemSubject, row),
      mayPass: (ability) => can(ability, 'edit', dutyItemSubject, row),
    })),
  pass: (tx, {id, to}) => reassignDutyItem(tx, id, to?.accountId ?? ''),
}

export const responsibilities = {dutyItem}
