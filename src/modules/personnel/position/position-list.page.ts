import type {Translate} from '#core'
import {formatLevelRange, type PositionOccupancyStatus} from './position.ts'
import type {PositionWithHolders} from './read-positions.ts'
import type {PositionColumns} from './tables.ts'

const tones = {occupied: 'good', vacant: 'attention', frozen: 'neutral'} as const

export const resolvePositionOccupancy = ({
  row,
  isOccupied,
}: Pick<PositionWithHolders, 'row' | 'isOccupied'>): PositionOccupancyStatus => {
  if (isOccupied) return 'occupied'
  return row.frozen === 1 ? 'frozen' : 'vacant'
}

export const occupancyBadge = (state: PositionOccupancyStatus, t: Translate) => ({
  tone: tones[state],
  label: t(`position.state.${state}`),
})

/** Formats a position's type and range of levels. */
export const formatPositionTypeAndLevels = (
  row: Pick<PositionColumns, 'positionType' | 'levelLow' | 'levelHigh'>,
): string => [row.positionType, formatLevelRange(row)].filter(Boolean).join(' ')

export const formatWorksElsewhereNote = (unit: string | undefined, t: Translate): string =>
  t('position.worksElsewhere', {unit: unit ?? t('position.otherUnit')})
