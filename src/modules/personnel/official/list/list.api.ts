// The staff list for programs. Unlike the page, it includes former officials unless `status` is given.
import {z} from 'zod'
import {invalid, invalidField} from '#lib'
import {type ApiRequest, input, listOperation, output} from '#services/api'
import {arrangeListRows, buildListRequest, listFilteredColumnNames} from '#services/lists'
import {withQuery} from '#web'
import {educationLevels} from '../../entry/education.ts'
import {levelsByPositionType, positionLevels, positionTypes} from '../../position/position-level.ts'
import {describeAbsence, listRosterColumns, noLevel} from '../../roster/roster.columns.ts'
import {listFileFilterColumns, readRosterFilter} from '../../roster/roster.filter.ts'
import type {StaffRow} from '../../roster/roster.read.ts'
import {buildRosterSource, listRosterNotes, readIndexedStaffPage} from '../../roster/roster.source.ts'
import {canListOfficials} from '../../roster/roster.ts'
import {loadUnitChoices} from '../../unit/unit-choices.ts'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {asOfDatesToQueryParams, parseAsOfDateParams} from '../moment/moment.page.ts'
import {formatPositionLevel, officialPath, officialsPath, personnelTypes} from '../official.ts'
import {allStatusesFilterValue, inServiceStatusFilterValue, officialStatuses} from '../official-status.ts'
import {sexes} from '../sex.ts'
import {listChangedOfficialIds} from './list.changes.store.ts'
import {officialListPageSize, parseOfficialListCursor} from './list.ts'

const {text} = output

const countColumns = [
  ...['positionTitle', 'level', 'agency', 'unit', 'kind', 'status', 'sex', 'age', 'enteredOn', 'service'],
  ...['positionSince', 'levelSince', 'retirementYear', 'educationLevel', 'education', 'lastTrainedOn'],
]

/** The columns whose values every item has. */
const usualColumns = ['positionTitle', 'level', 'positionNumber', 'agency', 'unit', 'kind', 'status']

const extraColumns = [
  ...usualColumns,
  ...['sex', 'birthDate', 'age', 'enteredOn', 'service', 'positionSince', 'levelSince', 'retiresOn', 'lastDay'],
  ...['retirementYear', 'educationLevel', 'education', 'degrees', 'lastTrainedOn', 'phone', 'email', 'salary'],
]

const unrecorded = 'unrecorded'

const ranks = positionTypes.flatMap((type) =>
  levelsByPositionType[type].map((level) => formatPositionLevel(type, level) ?? level),
)

const years = input.integer(0, 150).optional()

/** The filters that the index of the staff list cannot apply, each with the column that the reader must be able to read. */
const rosterFilters = {
  rank: [
    'level',
    input
      .choice([...ranks, noLevel, unrecorded])
      .optional()
      .describe('As `level` of an item.'),
  ],
  sex: [
    'sex',
    input
      .choice([...sexes, unrecorded])
      .optional()
      .describe('The sex.'),
  ],
  educationLevel: [
    'educationLevel',
    input
      .choice([...educationLevels, 'other', unrecorded])
      .optional()
      .describe('The highest level of education.'),
  ],
  degree: ['degrees', input.text(100).optional().describe('Words in a degree or its major.')],
  ageFrom: ['age', years.describe('The lowest age.')],
  ageTo: ['age', years.describe('The highest age.')],
  serviceFrom: ['service', years.describe('The fewest years of service.')],
  serviceTo: ['service', years.describe('The most years of service.')],
  retiresOnFrom: ['retiresOn', input.date.optional().describe('The earliest last day in service.')],
  retiresOnTo: ['retiresOn', input.date.optional().describe('The latest last day in service.')],
  notTrainedSince: ['lastTrainedOn', input.date.optional().describe('Only those without training since this day.')],
  inLevelBefore: ['levelSince', input.date.optional().describe('Only those in their level since before this day.')],
} satisfies Record<string, [string, z.ZodType]>

/** The parameters that a page's address writes as filters by a column. */
const columnParameters = {
  agency: 'is.agency',
  rank: 'is.level',
  sex: 'is.sex',
  educationLevel: 'is.educationLevel',
  ageFrom: 'from.age',
  ageTo: 'to.age',
  serviceFrom: 'from.service',
  serviceTo: 'to.service',
  retiresOnFrom: 'from.lastDay',
  retiresOnTo: 'to.lastDay',
}

const query = {
  q: input.text(255).optional().describe('Words to look for.'),
  unit: input.id.optional().describe('A unit, with all that belongs to it.'),
  kind: input.choice(personnelTypes).optional().describe('The kind of employment.'),
  type: input.choice(positionTypes).optional().describe('The type of position.'),
  level: input.choice(positionLevels).optional().describe('The level, in any type of position.'),
  status: input
    .choice([...officialStatuses, inServiceStatusFilterValue, allStatusesFilterValue])
    .optional()
    .describe('Without it, former officials are included.'),
  asOf: input.date.optional().describe('The register as of this day.'),
  knownOn: input.date.optional().describe('As far as it was recorded on this past day.'),

  ...Object.fromEntries(Object.entries(rosterFilters).map(([name, [, schema]]) => [name, schema])),
  agency: input.id.optional().describe('An agency.'),
  after: input.cursor((after) => parseOfficialListCursor({after}).from),
  before: input.cursor((after) => parseOfficialListCursor({after}).from),
}

const item = z
  .object({
    id: output.id,
    href: output.href,
    name: text.describe('Title, first name and surname.'),
    position: text.nullable().describe('The title of the position; null if none is recorded.'),
    level: text.nullable().describe('The level, in Thai; null if none is recorded.'),
    positionNumber: text.nullable().describe('The number of the position; null if none is recorded.'),
    unitId: output.id
      .nullable()
      .describe('The unit, as the parameter `unit` takes it; null if none is known for the day.'),
    unit: text.describe('The name of that unit, or empty.'),
    personnelType: text
      .nullable()
      .describe('The kind of employment, as `kind` takes it; null if not known for the day.'),
    status: text.nullable().describe('At work, away or gone, as `status` takes it; null if not known for the day.'),
    absence: text.describe('The status, or nothing for those at work.'),
  })
  .meta({id: 'OfficialItem'})

/**
 * Requires that the reader may read the columns that are filtered by.
 * @throws Refusal invalid
 */
function requireReadableColumns({query: sent}: ApiRequest<typeof query>, columns: readonly {name: string}[]): void {
  const used = [
    ...Object.entries(rosterFilters).flatMap(([field, [name]]) => (field in sent ? [[field, name] as const] : [])),
    ...('changedSince' in sent && sent.knownOn ? [['knownOn', null] as const] : []),
  ]
  const problems = used
    .filter(([, name]) => !columns.some((each) => each.name === name))
    .map(([field, name]) => ({
      field,
      message: name ? {key: 'api.columnUnavailable', values: {column: name}} : {key: 'api.notWithChanges'},
    }))
  if (problems.length > 0) throw invalid(problems)
}

/** @throws Refusal invalid */
function requireForwardRanges(sent: Record<string, unknown>): void {
  const problems = ['age', 'service', 'retiresOn']
    .filter((name) => (sent[`${name}To`] as number) < (sent[`${name}From`] as number))
    .map((name) => ({field: `${name}To`, message: {key: 'roster.backwards'}}))
  if (problems.length > 0) throw invalid(problems)
}

async function openStaffList(apiRequest: ApiRequest<typeof query>) {
  const {ctx, deps, ability, today, lang, t} = apiRequest
  const sent = Object.fromEntries(Object.entries(apiRequest.query).map(([name, value]) => [name, String(value)]))
  const request = buildListRequest(deps, ctx.state.caller, {query: sent, lang, purpose: 'api'})
  const {moment} = parseAsOfDateParams(sent, today)
  const directory = await unitDirectory(deps.db, moment?.asOf)
  const hasRoster = canListOfficials(ability) && !moment?.knownOn
  const columns = (
    hasRoster ? listRosterColumns(ability, directory, {lang, isExport: false, withFiles: true}) : []
  ).map(
    // An item's `unit` already has the name together with its office.
    (column) =>
      column.name === 'unit' ? {...column, valueLabel: (id: string) => directory.get(id)?.name ?? id} : column,
  )
  const selections = Object.entries(columnParameters).flatMap(([name, parameter]) =>
    sent[name] ? [[parameter, sent[name] === unrecorded ? '(none)' : sent[name]] as const] : [],
  )
  requireReadableColumns(apiRequest, columns)
  requireForwardRanges(apiRequest.query)
  if (selections.length > 0 && moment?.knownOn) throw invalidField('knownOn', 'roster.notAsKnown')
  const {filter} = readRosterFilter(sent, ability, today)
  const {source, isIndexed} = await buildRosterSource(request, filter, false)
  let used: string[] = []
  let previous: string | null = null

  async function readPage() {
    const {after = '', before = ''} = sent
    const page = await readIndexedStaffPage(request, filter, {after, before}, officialListPageSize)
    const others = [...new URLSearchParams(ctx.querystring)].filter(([name]) => !['after', 'before'].includes(name))
    previous = page.previous && withQuery(withQuery(officialsPath, others), page.previous)
    return page
  }

  // A roster leaves out the reader's own file, which is all that a reader without one has.
  async function readAll(arranged: string[]) {
    const {readAll: readRoster} = source
    if (!hasRoster || !readRoster) return (await readPage()).rows
    const filters = Object.fromEntries(selections)
    used = [...new Set([...arranged, ...listFilteredColumnNames(filters), ...listFileFilterColumns(filter)])]
    return (await arrangeListRows({columns, readAll: () => readRoster(used)}, filters, '', request)).rows
  }

  const listCellColumns = () =>
    sent.columns
      ? [...sent.columns.split(','), ...used.filter((name) => name !== 'status')]
      : used.filter((name) => !usualColumns.includes(name))

  async function present(rows: readonly StaffRow[]) {
    const dates = withQuery('', asOfDatesToQueryParams(moment))
    return {
      items: rows.map((row) => ({
        id: row.id,
        href: officialPath(row.id) + dates,
        name: row.name,
        position: row.positionTitle,
        level: formatPositionLevel(row.positionType, row.positionLevel),
        positionNumber: row.positionNumber,
        unitId: row.unitId,
        unit: directory.get(row.unitId ?? '')?.label ?? '',
        personnelType: row.personnelType,
        status: row.status,
        absence: describeAbsence(row, t),
      })),
      notes: await listRosterNotes(request, filter, [...listCellColumns(), ...used]),
      previous,
    }
  }

  const isPaged = !hasRoster || (isIndexed && selections.length === 0 && !sent.columns)
  const recordRead: typeof source.recordRead = ({rows, columnNames}) =>
    source.recordRead({rows, columnNames: [...columnNames, ...used]})
  return {
    source: {columns, readAll, withDetails: source.withDetails, recordRead},
    readPage: async () => (isPaged ? readPage() : null),
    listCellColumns,
    present,
  }
}

export const listOfficials = listOperation({
  path: officialsPath,
  summary: 'Officials, by name',
  title: 'personnel.official.list.title',
  query,
  choices: {unit: loadUnitChoices, agency: loadUnitChoices},
  cursors: ['after', 'before'],
  columns: {
    sort: [...countColumns, 'positionNumber', 'birthDate', 'retiresOn', 'salary'],
    count: countColumns,
    dates: ['birthDate', 'enteredOn', 'positionSince', 'levelSince', 'retiresOn', 'lastTrainedOn'],
    cells: extraColumns,
  },
  item,
  more: {
    notes: z.array(text).describe('Remarks on how the further columns are calculated, and on who is missing.'),
    previous: output.href.nullable().describe('The path of the page before, in the order of names; else null.'),
  },
  changes: {
    permissions: ['Official'],
    listIds: ({deps, ability, today}, since) => listChangedOfficialIds(deps.db, ability, since, today),
  },
  open: openStaffList,
})
