// The list of people leaving service as a workbook, limited to what the reader may export.

import type {Caller, Deps, Translate} from '#core'
import type {WrittenCell} from '#lib/sheets'
import type {Sheet} from '#services/lists'
import {fullName} from '#thai'
import type {DayPlace} from '../day-place.ts'
import type {Directory} from '../unit/unit-directory.ts'
import {yearOfLeaving} from './retirement-filter.ts'
import {type RetirementQuestion, retirements} from './retirements.store.ts'

const rowsAtOnce = 500

export function retirementSheet(
  {db}: Pick<Deps, 'db'>,
  {ability}: Caller,
  params: Omit<RetirementQuestion, 'may'>,
  {directory, unitId, t}: {directory: Directory; unitId: string; t: Translate},
): Sheet {
  const of = (name: string) => t(`personnel.official.${name}`)
  async function* rows(): AsyncGenerator<WrittenCell[], undefined> {
    for (let after: DayPlace | null = null; ; ) {
      const some = await retirements(db, ability, {...params, may: 'export'}, {after, limit: rowsAtOnce})
      const last = some.at(-1)
      if (!last) return
      after = {...last, day: last.retiresOn ?? ''}
      for (const row of some)
        yield [
          fullName(row),
          row.personnelType,
          row.positionNumber,
          row.positionTitle,
          row.positionType,
          row.positionLevel,
          directory.get(row.unitId)?.label ?? null,
          row.retiresOn === null ? null : {date: row.retiresOn},
          row.retiresOn === null ? null : yearOfLeaving(row.retiresOn),
        ]
    }
  }
  return {
    name: t('personnel.retirement.many'),
    sheet: t('personnel.retirement.many'),
    headings: [
      of('name'),
      of('personnelType'),
      of('positionNumber'),
      of('position'),
      of('positionType'),
      of('positionLevel'),
      of('unit'),
      t('personnel.retirement.on'),
      t('personnel.retirement.fiscalYear'),
    ],
    rows: rows(),
    count: null,
    eventOf: (count) => ({
      type: 'personnel.official.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {rows: count},
    }),
  }
}
