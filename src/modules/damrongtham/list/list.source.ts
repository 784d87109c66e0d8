// The columns by which the list of matters can be sorted and counted.
import type {Ability, Reader, Translate} from '#core'
import {type ColumnValue, type FormerListSource, hiddenValue} from '#services/lists'
import {matterNumber, matterOutcomes, matterStates} from '../matter/matter.ts'
import {buildMatterListItem} from './list.page.ts'
import {listAllMatchingMatters, type MatterListRow} from './list.store.ts'
import type {MatterListQuery} from './list.ts'

/**
 * Builds a column getter that hides the value for matters handed over to HR, which show only their number, dates and
 * state.
 */
const unlessHandedOver =
  (name: 'title' | 'topic' | 'district') =>
  (row: MatterListRow): ColumnValue =>
    row.state === 'handed-over' ? hiddenValue : row[name]

export const matterListSource = (
  db: Reader,
  ability: Ability,
  query: MatterListQuery,
  t: Translate,
): FormerListSource<MatterListRow> => ({
  columns: [
    {name: 'title', label: t('matter.field.title'), value: unlessHandedOver('title'), sortOnly: true},
    {
      name: 'number',
      label: t('matter.field.number'),
      kind: 'number',
      value: (row) => row.fiscalYear * 10_000_000 + row.number,
      text: matterNumber,
      sortOnly: true,
    },
    {name: 'receivedOn', label: t('matter.field.receivedOn'), kind: 'day', value: (row) => row.receivedOn},
    {name: 'topic', label: t('matter.field.topic'), value: unlessHandedOver('topic')},
    {name: 'district', label: t('matter.field.district'), value: unlessHandedOver('district')},
    {
      name: 'state',
      label: t('matter.field.state'),
      value: (row) => buildMatterListItem(row, t).badge.label,
      order: matterStates.flatMap((state) => [
        t(`matter.state.${state}`),
        ...(state === 'closed' ? matterOutcomes.map((outcome) => t(`matter.outcome.${outcome}`)) : []),
      ]),
    },
  ],
  readAll: () => listAllMatchingMatters(db, ability, query),
})
