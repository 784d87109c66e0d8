// What all bulk actions on officials share.
import {can} from '#core'
import type {BulkContext} from '#services/lists'
import {fullName} from '#thai'
import {officialsByIds} from '../order/order.store.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {formatPositionName, officialsPath} from './official.ts'
import {lockOfficials} from './official-batch.store.ts'
import type {OfficialRow} from './official-row.ts'

export type SelectedOfficial = OfficialRow & {unitLabel: string | undefined}

export const onOfficials = {
  kind: 'Official',
  listPath: officialsPath,
  async load({db, tx, ability}: BulkContext, ids: string[]): Promise<SelectedOfficial[]> {
    const directory = await unitDirectory(db)
    return [...(await (tx ? lockOfficials(tx.db, ids) : officialsByIds(db, ids))).values()]
      .filter((row) => can(ability, 'read', 'Official', row))
      .map((row) => ({...row, unitLabel: directory.get(row.unitId)?.label}))
  },
  describe: (row: SelectedOfficial) => ({
    name: fullName(row),
    under: [formatPositionName(row), row.unitLabel].filter(Boolean).join(' · '),
  }),
}
