// The columns by which the list of posts can be sorted and counted.
import {type Ability, cached, type Deps, type Translate} from '#core'
import {readJson} from '#lib'
import {type ColumnValue, type FormerListSource, hiddenValue} from '#services/lists'
import {agencyColumn} from '../list-columns.ts'
import {civilServant, personnelTypes} from '../official/official.ts'
import {positionOccupancyStatuses} from './position.ts'
import {levelsByPositionType, type PositionLevel, rankedPositionLevels} from './position-level.ts'
import {formatPositionTypeAndLevels, resolvePositionOccupancy} from './position-list.page.ts'
import {listPositions, type PositionListQuery} from './position-list.store.ts'
import {type PositionsParams, type PositionWithHolders, withPositionHolders} from './read-positions.ts'

/**
 * The labels of every civil service level, and every range of levels, that a position can have. They are ordered by
 * the highest level of the range, and then by the lowest.
 */
const ranks = rankedPositionLevels.flatMap(([positionType, levelHigh]) => {
  const levels: readonly PositionLevel[] = levelsByPositionType[positionType]
  return levels
    .slice(0, levels.indexOf(levelHigh) + 1)
    .map((levelLow) => formatPositionTypeAndLevels({positionType, levelLow, levelHigh}))
})

const noRank = 'no-rank'

const columnsOfHolders = ['state', 'holder', 'vacantSince']

function holderName({holders: [holder]}: PositionWithHolders): ColumnValue {
  if (!holder) return null
  return holder.official ? `${holder.official.firstName} ${holder.official.surname}` : hiddenValue
}

/**
 * Reads all positions that match `query`, which is JSON so that the cache compares it by value.
 */
const readAllPositions = cached(async (db, deps: Deps, ability: Ability, query: string, needsHolders: boolean) => {
  const rows = await listPositions(db, ability, readJson<PositionListQuery>(query), null, Number.MAX_SAFE_INTEGER)
  if (needsHolders) return withPositionHolders(deps, ability, rows)
  return rows.map((row): PositionWithHolders => ({row, holders: [], since: null}))
})

/**
 * The sortable and countable source of the position list. Holders are loaded only if a requested column needs them, so
 * a caller that displays the rows must load them.
 */
export const positionsSource = (
  deps: Deps,
  ability: Ability,
  {directory, asks}: PositionsParams,
  t: Translate,
): FormerListSource<PositionWithHolders> => ({
  columns: [
    // Padding sorts position 9 before position 10.
    {name: 'number', label: t('position.field.number'), value: ({row}) => row.number.padStart(20, '0'), sortOnly: true},
    {name: 'title', label: t('position.field.title'), value: ({row}) => row.title},
    {
      name: 'level',
      label: t('position.rank'),
      // Only civil service positions have a type and level, so other positions are labelled as having none rather than
      // as missing data.
      value: ({row}) => formatPositionTypeAndLevels(row) || (row.kind === civilServant ? null : noRank),
      valueLabel: (rank) => (rank === noRank ? t('position.noRank') : rank),
      order: [noRank, ...ranks],
    },
    agencyColumn<PositionWithHolders>(directory, ({row}) => row.unitId, t),
    {name: 'department', label: t('position.field.department'), value: ({row}) => row.department},
    {name: 'kind', label: t('position.field.kind'), value: ({row}) => row.kind, order: personnelTypes},
    {
      name: 'state',
      label: t('position.stateLabel'),
      value: resolvePositionOccupancy,
      valueLabel: (state) =>
        positionOccupancyStatuses.some((each) => each === state) ? t(`position.state.${state}`) : state,
      order: positionOccupancyStatuses,
    },
    {name: 'holder', label: t('position.holder'), value: holderName, sortOnly: true},
    {name: 'vacantSince', label: t('position.vacantSinceLabel'), kind: 'day', value: ({since}) => since},
  ],
  readAll(columnNames) {
    const needsHolders = columnNames.some((name) => columnsOfHolders.includes(name))
    return readAllPositions(deps.db, deps, ability, JSON.stringify(asks), needsHolders)
  },
})
