// The staff list for programs. Unlike the page, it includes former officials unless `status` is given.
import {z} from 'zod'
import {invalid} from '#lib'
import {type ApiRequest, input, listOperation, output} from '#services/api'
import {hiddenValue} from '#services/lists'
import {withQuery} from '#web'
import {positionLevels, positionTypes} from '../../position/position-level.ts'
import {rosterFilterValues} from '../../roster/choice.ts'
import {
  canReadRosterColumn,
  type RosterColumnName,
  readRosterCell,
  rosterColumnNames,
  rosterColumns,
} from '../../roster/columns.ts'
import {buildRosterCells, buildRosterHeadings} from '../../roster/roster.page.ts'
import type {RosterRowWithValues} from '../../roster/roster.read.ts'
import {loadUnitChoices} from '../../unit/unit-choices.ts'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {asOfDatesToQueryParams, parseAsOfDateParams} from '../moment/moment.page.ts'
import {officialsPath, personnelTypes} from '../official.ts'
import {allStatusesFilterValue, inServiceStatusFilterValue, officialStatuses} from '../official-status.ts'
import {listChangedOfficialIds} from './list.changes.store.ts'
import {createStaffListSource} from './list.details.ts'
import {buildOfficialListItem} from './list.page.ts'
import {listMovedOutNotes, loadUsualOfficialListPage} from './list.read.ts'
import {encodeOfficialListCursor, parseOfficialListCursor} from './list.ts'

const {text} = output

const countColumns = [
  ...['positionTitle', 'level', 'agency', 'unit', 'kind', 'status', 'sex', 'age', 'enteredOn', 'service'],
  ...['positionSince', 'levelSince', 'retirementYear', 'educationLevel', 'education', 'lastTrainedOn'],
]

const extraColumns = rosterColumnNames.filter((name) => name !== 'nationalId')

const years = input.integer(0, 150).optional()

/** The filters that the index of the staff list cannot apply, each with the column that the reader must be able to read. */
const rosterFilters = {
  rank: ['level', input.choice(rosterFilterValues.level).optional().describe('As `level` of an item.')],
  sex: ['sex', input.choice(rosterFilterValues.sex).optional().describe('The sex.')],
  educationLevel: [
    'educationLevel',
    input.choice(rosterFilterValues.educationLevel).optional().describe('The highest level of education.'),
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
} satisfies Record<string, [RosterColumnName, z.ZodType]>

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
  columns: input.commaList(input.choice(extraColumns)).optional().describe('Further values to give in `cells`.'),
  ...Object.fromEntries(Object.entries(rosterFilters).map(([name, [, schema]]) => [name, schema])),
  agency: input.id.optional().describe('An agency.'),
  after: input.cursor((after) => parseOfficialListCursor({after}).from),
  before: input.cursor((after) => parseOfficialListCursor({after}).from),
}

const column = z.object({name: text.describe('Its name, as `columns` takes it.'), label: text.describe('Its heading.')})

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
    cells: z
      .array(
        column.extend({
          text: text.describe('The value, in words.'),
          value: z.union([text, z.number()]).nullable().describe('The value; null if it is unrecorded or restricted.'),
          isRestricted: z.boolean().describe('The reader may not see it.'),
        }),
      )
      .describe('Its values in `columns`.'),
  })
  .meta({id: 'OfficialItem'})

/**
 * Requires that the reader may read the columns that are asked for or filtered by. The page would ignore them.
 * @throws Refusal invalid
 */
function requireReadableColumns({ability, query: sent}: ApiRequest<typeof query>, hasRoster: boolean): void {
  const used = [
    ...(sent.columns ?? []).map((name) => ['columns', name] as const),
    ...Object.entries(rosterFilters).flatMap(([field, [name]]) => (field in sent ? [[field, name] as const] : [])),
    ...('changedSince' in sent && sent.knownOn ? [['knownOn', null] as const] : []),
  ]
  const problems = used
    .filter(([, name]) => !name || !hasRoster || !canReadRosterColumn(ability, name))
    .map(([field, name]) => ({
      field,
      message: name ? {key: 'api.columnUnavailable', values: {column: name}} : {key: 'api.notWithChanges'},
    }))
  if (problems.length > 0) throw invalid(problems)
}

type Row = Parameters<typeof buildOfficialListItem>[0]

async function openStaffList(request: ApiRequest<typeof query>) {
  const {ctx, deps, ability, today, t} = request
  const sent = Object.fromEntries(Object.entries(request.query).map(([name, value]) => [name, String(value)]))
  const {moment} = parseAsOfDateParams(sent, today)
  const {source, hasRoster, readExtraColumns} = await createStaffListSource(deps, request, sent, moment)
  requireReadableColumns(request, hasRoster)
  const directory = await unitDirectory(deps.db, moment?.asOf)
  let isIndexed = false
  let previous: string | null = null

  async function readIndexedPage() {
    const {rows, total, earlier, later} = await loadUsualOfficialListPage(deps, ability, sent, moment)
    const first = rows[0]
    const last = rows.at(-1)
    const others = [...new URLSearchParams(ctx.querystring)].filter(([name]) => !['after', 'before'].includes(name))
    if (earlier && first) previous = withQuery(officialsPath, [...others, ['before', encodeOfficialListCursor(first)]])
    isIndexed = true
    return {
      rows: rows as RosterRowWithValues[],
      total: total ?? (earlier || later ? null : rows.length),
      next: later && last ? {after: encodeOfficialListCursor(last)} : null,
    }
  }

  async function present(rows: readonly RosterRowWithValues[]) {
    const extra = isIndexed ? null : await readExtraColumns(ctx.state.caller, rows)
    const heads = buildRosterHeadings(extra?.shown ?? [], t)
    const buildCells = (row: RosterRowWithValues) =>
      extra
        ? buildRosterCells(heads, row, extra.facts, request).map(({name, label, text}) => {
            const read = readRosterCell(name, row, extra.facts)
            const value = read === hiddenValue ? null : read
            const isMoney = rosterColumns[name].as === 'money' && typeof value === 'number'
            return {
              name,
              label,
              text,
              value: isMoney ? output.toBaht(value) : value,
              isRestricted: read === hiddenValue,
            }
          })
        : []
    const then = withQuery('', asOfDatesToQueryParams(moment))
    const withEntryDay = (row: RosterRowWithValues): Row =>
      !moment && !isIndexed && row.enteredOn > today ? {...row, entersOn: row.enteredOn} : row
    const movedOut = moment && moment.asOf < today ? await listMovedOutNotes(deps.db, ability, moment.asOf, t) : []
    return {
      items: rows.map((row) => ({
        ...buildOfficialListItem(withEntryDay(row), directory, then, t),
        cells: buildCells(row),
      })),
      columns: heads.map(({name, label}) => ({name, label})),
      notes: [...(extra?.notes ?? []), ...movedOut],
      previous,
    }
  }

  // A roster leaves out the reader's own file, which is all that a reader without one has.
  const readAll = hasRoster ? source.readAll : async () => (await readIndexedPage()).rows
  return {
    source: {...source, readAll},
    readPage: async () => (source.filtersInMemory ? null : readIndexedPage()),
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
  },
  item,
  more: {
    columns: z.array(column).describe('The further columns: those of `columns`, and those sorted or filtered by.'),
    notes: z.array(text).describe('Remarks on how the further columns are calculated, and on who is missing.'),
    previous: output.href.nullable().describe('The path of the page before, in the order of names; else null.'),
  },
  changes: {
    permissions: ['Official'],
    listIds: ({deps, ability, today}, since) => listChangedOfficialIds(deps.db, ability, since, today),
  },
  open: openStaffList,
})
