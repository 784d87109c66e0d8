// A numbered post (ตำแหน่งเลขที่). It exists independently of its holders.
import {z} from 'zod'
import type {Problem} from '#lib'
import {arabicDigits, type Day, searchText, sortKey, ungrouped} from '#thai'
import {
  choice,
  numberText,
  optionalChoice,
  optionalText,
  optionalThaiDate,
  problemAt,
  requiredText,
  thaiDate,
  withCrossChecks,
} from '#web/fields'
import {civilServant, personnelTypes} from '../official/official.ts'
import {levelBelongsTo, levelRank, positionLevels, positionTypes} from './position-level.ts'
import type {PositionColumns, PositionTable} from './tables.ts'

export const positionsPath = '/personnel/positions'
export const positionPath = (id: string): string => `${positionsPath}/${id}`

/**
 * Whether a post belongs to the provincial administration (ส่วนภูมิภาค), or to the central one with its seat in the
 * province.
 */
export const administrations = ['provincial', 'central'] as const
export type Administration = (typeof administrations)[number]

/** `frozen`: the post is vacant and may not be filled for now. */
export const occupancies = ['occupied', 'vacant', 'frozen'] as const
export type Occupancy = (typeof occupancies)[number]

const fields = {
  number: numberText(60),
  title: requiredText(255),
  positionType: optionalChoice(positionTypes),
  levelLow: optionalChoice(positionLevels),
  levelHigh: optionalChoice(positionLevels),
  unitId: requiredText(26),
  ministry: requiredText(255),
  department: requiredText(60),
  administration: optionalChoice(administrations),
  registerKeeper: optionalText(255),
  payer: optionalText(255),
}
const kind = choice(personnelTypes)
const version = z.coerce.number('form.unreadable').int()
const reason = requiredText(255)

/**
 * Types and levels are those of the Civil Service Act 2551, s.45 and s.46. A range goes from the lower to the higher
 * level.
 */
function levelProblems(input: Partial<z.output<typeof bare>>): Problem[] {
  const {kind, positionType: type, levelLow: low, levelHigh: high} = input
  if (kind === undefined || type === undefined) return []
  if (kind !== civilServant)
    return type || low || high ? [problemAt('positionType', 'position.problem.noLevels', {kind})] : []
  if (type === null) return [problemAt('positionType', 'form.choiceRequired')]
  const problems = (['levelLow', 'levelHigh'] as const).flatMap((field) => {
    const level = input[field]
    return level && !levelBelongsTo(level, type) ? [problemAt(field, 'position.problem.otherType', {level, type})] : []
  })
  if (problems.length > 0 || !low || !high) return problems
  return levelRank(type, low) > levelRank(type, high) ? [problemAt('levelHigh', 'position.problem.rangeBackward')] : []
}

const bare = z.object({kind, ...fields})

export const newPosition = withCrossChecks(z.object({kind, ...fields, since: optionalThaiDate()}), levelProblems)

/**
 * `change`: the values are new from a day on. `correction`: the old ones were a mistake. The kind of staff cannot be
 * changed.
 */
export const positionChange = withCrossChecks(
  z.object({kind, ...fields, manner: choice(['change', 'correction']), since: optionalThaiDate(), reason, version}),
  (input) => [
    ...levelProblems(input),
    ...(input.manner === 'change' && input.since === null ? [problemAt('since', 'form.required')] : []),
  ],
)
export const positionFreeze = z.object({since: thaiDate(), reason, version})
export const positionAbolition = z.object({since: thaiDate(), reason, version})

export type PositionInput = z.output<typeof bare>
export type PositionChange = z.output<typeof positionChange>
export type PositionFreeze = z.output<typeof positionFreeze>

/** A change may not begin in the future or before the latest one. */
export function dayProblem(since: Day, latest: Day | null, today: Day): Problem | null {
  if (since > today) return problemAt('since', 'position.problem.dayAhead', {today})
  if (latest !== null && since < latest) return problemAt('since', 'position.problem.dayBeforeLast', {latest})
  return null
}

export const columnsOf = (row: PositionColumns): PositionColumns => ({
  number: row.number,
  title: row.title,
  positionType: row.positionType,
  levelLow: row.levelLow,
  levelHigh: row.levelHigh,
  unitId: row.unitId,
  ministry: row.ministry,
  department: row.department,
  administration: row.administration,
  registerKeeper: row.registerKeeper,
  payer: row.payer,
  frozen: row.frozen,
})

export const numberOrder = (number: string): string =>
  sortKey(arabicDigits(ungrouped(number)).replace(/\d+/g, (digits) => digits.padStart(12, '0')))

/** The sort keys: numbers as people count (2 before 10), titles in the order of a Thai dictionary. */
export const derivedOf = ({number, title}: Pick<PositionColumns, 'number' | 'title'>) => ({
  numberKey: numberOrder(number),
  sortKey: sortKey(title, number),
  searchText: searchText(title, ungrouped(number)).slice(0, 255),
})

export type NewPosition = Omit<PositionTable, 'id' | 'version'>

export const positionRow = ({kind, ...input}: PositionInput, now: string): NewPosition => {
  const columns = columnsOf({...input, frozen: 0})
  return {kind, ...columns, ...derivedOf(columns), abolishedOn: null, changedAt: now}
}

/** A level in words, or a range from the lower to the higher one. */
export function levelsName({levelLow, levelHigh}: Pick<PositionColumns, 'levelLow' | 'levelHigh'>): string | null {
  if (levelLow === null || levelHigh === null || levelLow === levelHigh) return levelLow ?? levelHigh
  return `${levelLow}/${levelHigh}`
}
