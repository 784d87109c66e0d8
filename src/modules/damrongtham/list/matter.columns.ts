// The columns of the list of matters. None of them describes a petitioner.
import {agencyColumn, type UnitDirectory} from '#modules/personnel'
import {hiddenValue, type ListColumn, notApplicable, shareOfRecords, translatedCodes} from '#services/lists'
import {daysBetween, formatDay} from '#thai'
import type {PageViewerContext} from '#web'
import {
  isMatterOpen,
  matterNatures,
  matterNumber,
  matterOutcomes,
  matterStateBadge,
  matterStates,
} from '../matter/matter.ts'
import type {ListedMatter} from './list.store.ts'

type Column = ListColumn<ListedMatter>

/** A matter that was handed over to HR shows only its number, dates and state. */
const hideIfHandedOver = (column: Column): Column => ({
  ...column,
  value: (row) => (row.state === 'handed-over' ? hiddenValue : column.value(row)),
})

const onceClosed =
  (value: Column['value']): Column['value'] =>
  (row) =>
    row.state === 'closed' ? value(row) : notApplicable

const outcomes = [...matterOutcomes, 'mistaken']

/** The state of a closed matter is its outcome, as on its badge. */
const stages = matterStates.flatMap((state) => [
  `state.${state}`,
  ...(state === 'closed' ? outcomes.map((outcome) => `outcome.${outcome}`) : []),
])

const dayCount = {kind: 'number', sortOnly: true, averagedOnly: true, bands: [16, 31, 61, 91, 181]} as const

export function buildMatterColumns(directory: UnitDirectory, {today, lang, t}: PageViewerContext): Column[] {
  const named = (name: string) => ({name, label: t(`matter.field.${name}`)})
  const content = (name: 'title' | 'topic' | 'district' | 'subdistrict' | 'channel' | 'importance' | 'nature') =>
    hideIfHandedOver({...named(name), value: (row) => row[name]})
  const describeNotification = ({toldOn}: ListedMatter) =>
    toldOn ? `${t('matter.field.toldOn')} ${formatDay(toldOn, lang, 'short')}` : t('desk.list.notTold')
  return [
    {
      ...content('title'),
      sortOnly: true,
      width: 'widest',
      remarks: ({urgent}) => [urgent === 1 && {text: t('matter.field.urgent'), tone: 'attention'}],
    },
    {
      ...named('number'),
      kind: 'number',
      value: (row) => row.fiscalYear * 10_000_000 + row.number,
      text: matterNumber,
      sortOnly: true,
    },
    {...named('receivedOn'), kind: 'day', value: (row) => row.receivedOn},
    {...content('topic'), under: 'title'},
    content('district'),
    {
      ...named('state'),
      value: ({state, outcome}) => (state === 'closed' && outcome ? `outcome.${outcome}` : `state.${state}`),
      ...translatedCodes(stages, 'matter', t),
      tone: (row) => matterStateBadge(row.state === 'closed' ? row : {state: row.state, outcome: null}, t).tone,
      remarks: (row) => [row.state === 'handed-over' && describeNotification(row)],
    },
    {...content('subdistrict'), valueLabel: (name) => `ตำบล${name}`, under: 'district'},
    content('channel'),
    {...content('nature'), ...translatedCodes(matterNatures, 'matter.nature', t)},
    content('importance'),
    hideIfHandedOver({
      ...named('urgent'),
      value: ({urgent}) => (urgent === 1 ? 'yes' : 'no'),
      ...translatedCodes(['yes', 'no'], 'layout', t),
    }),
    hideIfHandedOver({
      ...agencyColumn(
        directory,
        (row: ListedMatter) => row.agencyId,
        t,
        (row) => row.closedOn ?? undefined,
      ),
      label: t('matter.field.agencyId'),
      unrecordedLabel: t('desk.list.noAgency'),
    }),
    {...named('toldOn'), kind: 'day', value: (row) => row.toldOn},
    {...named('closedOn'), kind: 'day', value: onceClosed((row) => row.closedOn)},
    {
      ...named('outcome'),
      value: onceClosed((row) => row.outcome),
      ...translatedCodes(outcomes, 'matter.outcome', t),
      notApplicableLabel: t('desk.list.open'),
    },
    {
      name: 'daysOpen',
      label: t('desk.list.daysOpen'),
      value: (row) => (isMatterOpen(row) ? daysBetween(row.receivedOn, today) : notApplicable),
      ...dayCount,
    },
    {
      name: 'daysToClose',
      label: t('desk.list.daysToClose'),
      value: onceClosed(({receivedOn, closedOn}) => closedOn && daysBetween(receivedOn, closedOn)),
      ...dayCount,
    },
    {
      name: 'closedRate',
      label: t('desk.list.closedRate'),
      ...shareOfRecords,
      value: (row) =>
        isMatterOpen(row) ? 0 : row.state === 'closed' && row.outcome !== 'mistaken' ? 100 : notApplicable,
    },
  ]
}
