import {canSome, type RecordKind} from '#core'
import {headTitleOf} from '../position/head-title.store.ts'
import {unitIds, unitNames, unitsNamedSince} from './unit.store.ts'
import {unitsPath} from './unit.ts'
import {unitLetterheads} from './unit-directory.ts'

/** Whoever may read a unit may read its events. */
export const unitRecord: RecordKind = {
  label: 'personnel.unit.record',
  table: 'unit',
  readable: (db, ability) => (canSome(ability, 'read', 'Unit') ? unitIds(db, ability) : null),
  href: (id) => `${unitsPath}/${id}`,
  names: unitNames,
  letterheads: unitLetterheads,
  headTitle: headTitleOf,
  namedSince: unitsNamedSince,
}
