// Lists entries that were recorded late or in a signer's name: one list for auditors, and a personal list for each
// signer.
import {canSome, type Deps, recordKinds, type Translate} from '#core'
import {applyDisclosureRules, describeEventType, loadDisclosedNames, type RowWithAccessLevel} from '#services/history'
import {
  buildUncountedListExportEvent,
  defineList,
  hiddenValue,
  type ListColumn,
  type ListRequest,
  notApplicable,
  type OpenedList,
  pageByOffset,
} from '#services/lists'
import {findSignatureHandler, formatSignerNote, loadPaperEntryLabel} from '#services/signatures'
import {daysBetween} from '#thai'
import {withQuery} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {selectEntriesSignedBy, selectLateEntriesForOversight} from './late-entry.store.ts'
import {
  entriesSignedByMePath,
  findLateAct,
  type ListedEntry,
  lateEntriesPath,
  monthlySignatureSheetPath,
} from './late-entry.ts'

/** `name` and `actText` are loaded only for the columns that need them. The entry's id stays off the page. */
type Row = {entry: RowWithAccessLevel<ListedEntry>; name?: string | undefined; actText?: string}
type EntryQuery = ReturnType<typeof selectLateEntriesForOversight>

const batchSize = 500

/** The list can be limited to entries recorded more than this many days late. */
const delayFilterDays = [0, 7, 30]
const countDelayDays = ({doneOn, recordedOn}: ListedEntry): number => daysBetween(doneOn, recordedOn)

/**
 * Loads at least `count` of the entries that the user may see, if there are so many. Hidden entries are removed before
 * paging, because a short page would reveal that they exist.
 */
async function loadVisibleEntries({deps, ability}: ListRequest, query: EntryQuery, over: number, count = Infinity) {
  const rows: Row[] = []
  for (let read = 0; rows.length < count; read += batchSize) {
    const batch = await (count === Infinity ? query : query.limit(batchSize).offset(read)).execute()
    const entries = batch.filter((entry) => over === 0 || countDelayDays(entry) > over)
    for (const entry of await applyDisclosureRules(deps, ability, entries)) rows.push({entry})
    if (count === Infinity || batch.length < batchSize) break
  }
  return rows
}

async function describeAct(deps: Deps, entry: Row['entry'], t: Translate): Promise<string> {
  if (entry.access === 'secret') return t('paperRecord.askGovernor')
  if (entry.access !== 'open' && !entry.signer) return t('paperRecord.closed')
  const isSignature = (await findSignatureHandler(deps.modules, entry.act)) !== undefined
  const label = isSignature ? await loadPaperEntryLabel(deps, entry) : findLateAct(deps.modules, entry.act)?.label
  return label ? t(label) : describeEventType(entry.act, t)
}

async function addTexts({deps, lang, t}: ListRequest, rows: readonly Row[]): Promise<Row[]> {
  const names = await loadDisclosedNames(
    deps,
    rows.map(({entry}) => entry),
    lang,
  )
  return Array.fromAsync(rows, async ({entry}) => ({
    entry,
    name: entry.access === 'open' ? names.get(entry.subjectId) : undefined,
    actText: await describeAct(deps, entry, t),
  }))
}

/**
 * For a record that the auditor may not read, a row shows the record type, the dates, the signer and the recording
 * user, but does not identify the record. The row of a secret record has only its dates.
 */
function buildColumns({deps, t}: ListRequest): ListColumn<Row>[] {
  const describeSubject = (subject: string) => t(recordKinds(deps).get(subject)?.label ?? 'paperRecord.one')
  const unlessSecret =
    (value: (entry: ListedEntry) => ReturnType<ListColumn<Row>['value']>) =>
    ({entry}: Row) =>
      entry.access === 'secret' ? hiddenValue : value(entry)
  return [
    {
      name: 'name',
      label: t('paperRecord.one'),
      value: ({entry, name}) =>
        entry.access === 'secret' ? t('paperRecord.secret') : name || describeSubject(entry.subject),
      remarks: ({entry: {access, withdrawnOn}}) => [
        access !== 'secret' && withdrawnOn && t('paperRecord.withdrawnNote', {day: withdrawnOn}),
      ],
      sortOnly: true,
    },
    {name: 'act', label: t('paperRecord.column.act'), value: (row) => row.actText ?? null, under: 'name'},
    {name: 'doneOn', label: t('paperRecord.column.doneOn'), kind: 'day', value: ({entry}) => entry.doneOn},
    {name: 'recordedOn', label: t('paperRecord.column.recordedOn'), kind: 'day', value: ({entry}) => entry.recordedOn},
    {
      name: 'days',
      label: t('paperRecord.column.days'),
      kind: 'number',
      value: ({entry}) => countDelayDays(entry),
      sortOnly: true,
      averagedOnly: true,
      bands: [1, 8, 31, 91],
    },
    {
      name: 'recordedBy',
      label: t('paperRecord.column.recordedBy'),
      value: unlessSecret((entry) => entry.recordedByName),
    },
    {
      name: 'scan',
      label: t('paperRecord.column.scan'),
      // Only entries made from a paper document list their scans. Any other scan is stored with the record itself.
      value: unlessSecret(({source, scans}) => (source === 'entry' ? (scans === '[]' ? 'no' : 'yes') : null)),
      valueLabel: (answer) => t(answer === 'yes' ? 'layout.yes' : 'layout.no'),
      order: ['yes', 'no'],
      unrecordedLabel: t('paperRecord.seeRecord'),
    },
    {
      name: 'signer',
      label: t('paperRecord.field.signer'),
      value: unlessSecret((entry) => entry.signer ?? notApplicable),
    },
    {
      name: 'signerNote',
      label: t('paperRecord.column.signerNote'),
      value: unlessSecret((entry) => formatSignerNote(entry, t) ?? notApplicable),
      sortOnly: true,
      under: 'signer',
    },
    {
      name: 'kind',
      label: t('trail.kind'),
      value: unlessSecret((entry) => entry.subject),
      valueLabel: describeSubject,
    },
    {
      name: 'withdrawnOn',
      label: t('paperRecord.column.withdrawnOn'),
      kind: 'day',
      value: unlessSecret((entry) => entry.withdrawnOn ?? notApplicable),
    },
  ]
}

function openEntries(request: ListRequest, path: string, query: EntryQuery) {
  const {deps, t} = request
  const {over = 0} = readFilters(request.query, {over: choiceFilter(delayFilterDays)})
  const describeDelay = (days: number) => t(days === 0 ? 'paperRecord.anyGap' : 'paperRecord.gapOver', {days})
  const source = {
    columns: buildColumns(request),
    shown: ['name', 'act', 'doneOn', 'recordedOn', 'days', 'recordedBy', 'scan', 'signer', 'signerNote'],
    readPage: pageByOffset(async (offset, limit) =>
      (await loadVisibleEntries(request, query, over, offset + limit)).slice(offset),
    ).readPage,
    async readAll(columnNames) {
      const rows = await loadVisibleEntries(request, query, over)
      return columnNames.includes('name') || columnNames.includes('act') ? addTexts(request, rows) : rows
    },
    withDetails: (rows) => addTexts(request, rows),
    href: ({entry}) =>
      (entry.access === 'open' && recordKinds(deps).get(entry.subject)?.href?.(entry.subjectId)) || null,
    filters: () => [
      {
        name: 'over',
        label: 'paperRecord.column.days',
        options: delayFilterDays.slice(1).map((days) => ({value: String(days), label: describeDelay(days)})),
      },
    ],
  } satisfies OpenedList<Row>
  const tabs = delayFilterDays.map((days) => ({
    label: describeDelay(days),
    href: withQuery(path, {over: days || null}),
    current: days === over,
  }))
  return {source, tabs}
}

const lateEntryList = defineList<Row>({
  path: lateEntriesPath,
  title: 'paperRecord.many',
  allows: (ability) => canSome(ability, 'list', 'PaperRecord'),
  isGrouped: true,
  exports: true,
  area: 'office',
  reports: [
    {
      title: 'paperRecord.reports.byPerson',
      query: {'from.days': '1', 'in.recordedOn': 'last12Months', countBy: 'recordedBy,days:band'},
      keywords: 'บันทึกช้า ย้อนหลัง ผู้บันทึก backdated late',
    },
    {
      title: 'paperRecord.reports.byKind',
      query: {'from.days': '1', 'in.recordedOn': 'last12Months', countBy: 'kind,days:band'},
      keywords: 'บันทึกช้า ย้อนหลัง backdated late',
    },
  ],
  async open(request) {
    const {deps, ability, purpose, t} = request
    const {source, tabs} = openEntries(request, lateEntriesPath, selectLateEntriesForOversight(deps.db, ability))
    return {
      ...source,
      page: () => ({
        lead: t('paperRecord.lead'),
        links: [{label: t('paperRecord.month.link'), href: monthlySignatureSheetPath}],
        tabs,
        empty: {why: t('paperRecord.none')},
      }),
      ...(purpose === 'export' && {
        exportEventOf: await buildUncountedListExportEvent(deps.db, 'paper.record.exported'),
      }),
    }
  },
})

const entriesSignedByMeList = defineList<Row>({
  path: entriesSignedByMePath,
  title: 'paperRecord.mine.many',
  allows: () => true,
  isGrouped: true,
  exports: true,
  open(request) {
    const {deps, actor, t} = request
    const {source, tabs} = openEntries(request, entriesSignedByMePath, selectEntriesSignedBy(deps.db, actor))
    return {...source, page: () => ({lead: t('paperRecord.mine.lead'), tabs, empty: {why: t('paperRecord.mine.none')}})}
  },
})

export const lists = [lateEntryList, entriesSignedByMeList]
