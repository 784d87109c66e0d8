// The columns of the lists of complaints and disciplinary cases. None of them describes a complainant.
import {agencyColumn, officeIdOnDate, type UnitDirectory} from '#modules/personnel'
import {ageInDays, type ListColumn, notApplicable, translatedCodes} from '#services/lists'
import {daysBetween} from '#thai'
import type {PageViewerContext} from '#web'
import {docketStateBadge} from '../docket.page.ts'
import {complaintCategories, complaintChannels, docketStates} from '../docket.ts'
import type {ListedDocket} from './list.store.ts'

type Column = ListColumn<ListedDocket>

const severalAgencies = 'several'

/** A docket is counted once, so one whose accused serve in different agencies is in a group of its own. */
function buildAccusedAgencyColumn(directory: UnitDirectory, t: PageViewerContext['t']): Column {
  const listOffices = ({agencyIds, receivedOn}: ListedDocket) => [
    ...new Set(agencyIds?.split(',').map((id) => officeIdOnDate(directory, id, receivedOn))),
  ]
  const column = agencyColumn(
    directory,
    (row: ListedDocket) => listOffices(row)[0] ?? null,
    t,
    (row) => row.receivedOn,
  )
  return {
    ...column,
    label: t('dockets.list.agency'),
    value: (row) => (listOffices(row).length > 1 ? severalAgencies : column.value(row)),
    valueLabel: (id) => (id === severalAgencies ? t('dockets.list.severalAgencies') : (column.valueLabel?.(id) ?? id)),
  }
}

export function buildDocketColumns(directory: UnitDirectory, {today, t}: PageViewerContext): Column[] {
  const named = (name: string) => ({name, label: t(`docket.field.${name}`)})
  const categories = translatedCodes(complaintCategories, 'docket.category', t)
  return [
    {...named('title'), value: (row) => row.title, sortOnly: true},
    {...named('reference'), value: (row) => row.reference, sortOnly: true, width: 'nowrap'},
    {
      name: 'accused',
      label: t('docket.accused'),
      value: ({accused, against}) => accused?.replace(/, */g, ', ') ?? against?.slice(0, 120) ?? null,
      unrecordedLabel: t('docket.noAccused'),
      // The link to a group would put the person's name in an address.
      sortOnly: true,
    },
    {
      ...named('category'),
      value: ({kind, category}) => (kind === 'grievance' ? kind : category),
      order: [...complaintCategories, 'grievance'],
      valueLabel: (code) => (code === 'grievance' ? t('docket.kind.grievance') : categories.valueLabel(code)),
      under: 'title',
    },
    {...named('receivedOn'), kind: 'day', value: (row) => row.receivedOn},
    {
      name: 'stage',
      label: t('dockets.list.stage'),
      value: (row) => row.state,
      ...translatedCodes(docketStates, 'docket.state', t),
      tone: (row) => docketStateBadge(row.state, t).tone,
    },
    {...named('kind'), value: (row) => row.kind, ...translatedCodes(['complaint', 'grievance'], 'docket.kind', t)},
    {...named('channel'), value: (row) => row.channel, ...translatedCodes(complaintChannels, 'docket.channel', t)},
    buildAccusedAgencyColumn(directory, t),
    {...named('caseOn'), kind: 'day', value: (row) => row.caseOn ?? notApplicable},
    {...named('closedOn'), kind: 'day', value: (row) => row.closedOn ?? notApplicable},
    {
      name: 'daysOpen',
      label: t('dockets.list.daysOpen'),
      ...ageInDays,
      value: (row) => daysBetween(row.receivedOn, row.closedOn ?? today),
    },
  ]
}
