// The list of posts as a workbook, with the same rows in the same order as on the page.

import type {Caller, Deps, Translate} from '#core'
import type {WrittenCell} from '#lib/sheets'
import type {Sheet} from '#services/lists'
import {fullName} from '#thai'
import {type Directory, unitTaken} from '../unit/unit-directory.ts'
import {shownFields} from './position.page.ts'
import {occupancyOf} from './position-list.page.ts'
import type {Place} from './position-list.ts'
import {type PositionsParams, readPositions, type ShownPosition} from './read-positions.ts'

const stretch = 500

const columns = ['kind', ...shownFields] as const

export function positionsSheet(
  deps: Deps,
  caller: Caller,
  {filter, directory, asks}: PositionsParams,
  t: Translate,
): Sheet {
  async function* rows(): AsyncGenerator<WrittenCell[], undefined> {
    for (let from: Place | null = null; ; ) {
      const some: ShownPosition[] = await readPositions(deps, caller.ability, asks, {from, limit: stretch})
      for (const each of some) yield cellsOf(each, directory, t)
      const last = some.at(-1)?.row
      if (!last || some.length < stretch) return
      from = {id: last.id, key: filter.order === 'title' ? last.sortKey : last.numberKey}
    }
  }
  const unitId = unitTaken(directory, filter.unit)
  return {
    name: t('position.many'),
    sheet: t('position.many'),
    headings: [
      ...columns.map((column) => t(`position.field.${column}`)),
      t('position.stateLabel'),
      t('position.holder'),
      t('position.vacantSinceLabel'),
    ],
    rows: rows(),
    count: null,
    eventOf: (count) => ({
      type: 'personnel.position.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {rows: count},
    }),
  }
}

function cellsOf(each: ShownPosition, directory: Directory, t: Translate): WrittenCell[] {
  const {row, holders, since} = each
  const cells = columns.map((column) => {
    if (column === 'unitId') return directory.get(row.unitId)?.label ?? ''
    if (column === 'administration') return t(`position.administration.${row.administration ?? 'unknown'}`)
    return row[column]
  })
  const names = holders.map(({official}) => (official ? fullName(official) : t('position.holderUnseen')))
  const state = t(`position.state.${occupancyOf(each)}`)
  return [...cells, state, names.join(', ') || null, since === null ? null : {date: since}]
}
