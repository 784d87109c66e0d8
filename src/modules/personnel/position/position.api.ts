import {z} from 'zod'
import {type ApiRequest, input, listOperation, openDeclaredList, output} from '#services/api'
import {formatDay, fullName} from '#thai'
import {toUntranslatedOptions} from '#web'
import {officialPath, personnelTypes} from '../official/official.ts'
import {loadUnitChoices} from '../unit/unit-choices.ts'
import {type UnitDirectory, unitDirectory} from '../unit/unit-directory.ts'
import {positionList} from './position.list.ts'
import {administrationLevels, positionOccupancyStatuses, positionPath, positionsPath} from './position.ts'
import {positionLevels, positionTypes} from './position-level.ts'
import {
  formatPositionTypeAndLevels,
  formatWorksElsewhereNote,
  occupancyBadge,
  resolvePositionOccupancy,
} from './position-list.page.ts'
import {listPositionMinistries} from './position-list.store.ts'
import {decodeKeysetCursor, positionSortOrders} from './position-list.ts'
import {completePositions, type PositionWithHolders} from './read-positions.ts'

const {text} = output

const holder = z.object({
  officialId: output.id.nullable().describe('The official; null if the reader may not see the file.'),
  name: text.describe('The name, or a note that the reader may not see it.'),
  href: output.href.nullable().describe('The path of the personnel file; null if the reader may not see it.'),
  unitId: output.id.describe('The unit in which the holder works.'),
  elsewhere: text.nullable().describe('Where the holder works, in words; null if in the unit of the position.'),
})

const item = z
  .object({
    id: output.id,
    href: output.href,
    number: text.describe('Its number, unique within `kind` and `department`.'),
    title: text.describe('The title of the position.'),
    kind: text.describe('The kind of employment, as the parameter `kind` takes it.'),
    rank: text.describe('Its type and range of levels, in Thai; empty if it has none.'),
    positionType: text.nullable().describe('Its type, as the parameter `type` takes it; null if it has none.'),
    levelLow: text.nullable().describe('Its lowest level, as the parameter `level` takes it; null if it has none.'),
    levelHigh: text.nullable().describe('Its highest level; null if it has none.'),
    unitId: output.id.describe('Its unit.'),
    unit: text.describe('The name of its unit.'),
    ministry: text.describe('Its ministry.'),
    department: text.describe('The department to whose establishment it belongs.'),
    administration: text
      .nullable()
      .describe(`Its branch of government (${administrationLevels.join(' or ')}); null if that is not recorded.`),
    occupancy: z
      .enum(positionOccupancyStatuses)
      .describe('As of today. `frozen`: vacant, and not to be filled for now.'),
    badge: output.badge,
    holders: z.array(holder).describe('Who holds it today.'),
    vacantSince: output.date
      .nullable()
      .describe('When it became vacant; null if it is occupied or no holder is known.'),
    vacant: text.nullable().describe('`vacantSince` in words.'),
  })
  .meta({id: 'Position'})

function presentPosition(
  position: PositionWithHolders,
  directory: UnitDirectory,
  {lang, t}: Pick<ApiRequest, 'lang' | 't'>,
): z.output<typeof item> {
  const {row, holders, since} = position
  const {id, number, title, kind, positionType, levelLow, levelHigh, unitId, ministry, department, administration} = row
  const occupancy = resolvePositionOccupancy(position)
  return {
    ...{id, href: positionPath(id), number, title, kind, rank: formatPositionTypeAndLevels(row)},
    ...{positionType, levelLow, levelHigh, unitId, unit: directory.get(unitId)?.label ?? ''},
    ...{ministry, department, administration, occupancy, badge: occupancyBadge(occupancy, t)},
    holders: holders.map(({official, unitId: worksIn}) => ({
      officialId: official?.id ?? null,
      name: official ? fullName(official) : t('position.holderUnseen'),
      href: official && officialPath(official.id),
      unitId: worksIn,
      elsewhere: worksIn === unitId ? null : formatWorksElsewhereNote(directory.get(worksIn)?.label, t),
    })),
    vacantSince: since,
    vacant: since && t('position.vacantSince', {since: formatDay(since, lang, 'short')}),
  }
}

const countColumns = ['title', 'level', 'agency', 'department', 'kind', 'state', 'vacantSince']

export const listPositionsOperation = listOperation({
  path: positionsPath,
  summary: 'Positions with their holders',
  title: 'position.many',
  query: {
    q: input.text(255).optional().describe('Words to look for.'),
    unit: input.id.optional().describe('A unit, with all that belongs to it.'),
    ministry: input.text(255).optional().describe('A ministry that has positions.'),
    kind: input.choice(personnelTypes).optional().describe('The kind of employment.'),
    type: input.choice(positionTypes).optional().describe('The type of position.'),
    level: input.choice(positionLevels).optional().describe('The lowest or highest level.'),
    state: input.choice(positionOccupancyStatuses, 'position.state').optional().describe('As `occupancy` of an item.'),
    order: input.choice(positionSortOrders).optional().describe('The order of the rows. The default is by number.'),
    after: input.cursor(decodeKeysetCursor),
  },
  choices: {
    unit: loadUnitChoices,
    ministry: async ({deps, ability}) => toUntranslatedOptions(await listPositionMinistries(deps.db, ability)),
  },
  cursors: ['after'],
  columns: {
    sort: ['number', ...countColumns, 'holder'],
    count: countColumns,
    dates: ['vacantSince'],
    cells: ['agency', 'registerKeeper', 'payer', 'daysVacant'],
  },
  item,
  async open(request) {
    const {deps, ability} = request
    const list = await openDeclaredList(positionList, request)
    const directory = await unitDirectory(deps.db)
    return {
      ...list,
      async present(page: readonly PositionWithHolders[]) {
        const positions = await completePositions(deps, ability, page)
        return {items: positions.map((position) => presentPosition(position, directory, request))}
      },
    }
  },
})
