// The columns by which complaints and disciplinary cases can be sorted and counted.
import type {Ability, Reader, Translate} from '#core'
import type {FormerListSource} from '#services/lists'
import {docketStates} from '../docket.ts'
import {type DocketListResult, listAllMatchingDockets} from './list.store.ts'
import type {DocketListQuery} from './list.ts'

type Row = DocketListResult['rows'][number]

export const formatAccusedNames = ({accused, against}: Row): string | null =>
  accused?.replace(/, */g, ', ') ?? against?.slice(0, 120) ?? null

export const formatDocketCategory = ({kind, category}: Row, t: Translate): string =>
  t(kind === 'grievance' ? 'docket.kind.grievance' : `docket.category.${category}`)

export const docketListSource = (
  db: Reader,
  ability: Ability,
  query: DocketListQuery,
  t: Translate,
): FormerListSource<Row> => ({
  columns: [
    {name: 'title', label: t('docket.field.title'), value: (row) => row.title, sortOnly: true},
    {name: 'reference', label: t('docket.field.reference'), value: (row) => row.reference, sortOnly: true},
    // Users may sort by the accused, but not group by them. The link to a group would put the person's name in a URL.
    {name: 'accused', label: t('docket.accused'), value: formatAccusedNames, sortOnly: true},
    {name: 'category', label: t('docket.field.category'), value: (row) => formatDocketCategory(row, t)},
    {name: 'receivedOn', label: t('docket.field.receivedOn'), kind: 'day', value: (row) => row.receivedOn},
    {
      name: 'state',
      label: t('docket.field.state'),
      value: (row) => row.state,
      valueLabel: (state) => (docketStates.some((each) => each === state) ? t(`docket.state.${state}`) : state),
      order: docketStates,
    },
  ],
  readAll: () => listAllMatchingDockets(db, ability, query),
})
