// The position types and levels of the civil service. They are stored as Thai terms; codes such as K2 are accepted only
// as input.

import type {Message} from '#lib'
import table from '#rules/parameters/salary-ceilings.json' with {type: 'json'}
import {arabicDigits, cleanText, type Day} from '#thai'

/**
 * The four position types (executive, managerial, knowledge worker and general) of the Civil Service Act 2551, s.45.
 */
export const positionTypes = ['บริหาร', 'อำนวยการ', 'วิชาการ', 'ทั่วไป'] as const
export type PositionType = (typeof positionTypes)[number]

/** Civil Service Act 2551, s.46: the levels of each type, lowest first. */
export const levelsByPositionType = {
  บริหาร: ['ต้น', 'สูง'],
  อำนวยการ: ['ต้น', 'สูง'],
  วิชาการ: ['ปฏิบัติการ', 'ชำนาญการ', 'ชำนาญการพิเศษ', 'เชี่ยวชาญ', 'ทรงคุณวุฒิ'],
  ทั่วไป: ['ปฏิบัติงาน', 'ชำนาญงาน', 'อาวุโส', 'ทักษะพิเศษ'],
} as const satisfies Record<PositionType, readonly string[]>
export type PositionLevel = (typeof levelsByPositionType)[PositionType][number]

/**
 * All position levels, without duplicates. The levels ต้น (primary) and สูง (higher) each occur in two position types.
 */
export const positionLevels: readonly PositionLevel[] = [
  ...new Set(positionTypes.flatMap((type) => levelsByPositionType[type])),
]

/**
 * The levels of all position types in one order, lowest first, for sorting lists. The order follows the levels' salary
 * ceilings. Where those are equal, general posts come first, then knowledge, managerial and executive posts.
 */
export const rankedPositionLevels: readonly (readonly [PositionType, PositionLevel])[] = [
  ['ทั่วไป', 'ปฏิบัติงาน'],
  ['วิชาการ', 'ปฏิบัติการ'],
  ['ทั่วไป', 'ชำนาญงาน'],
  ['วิชาการ', 'ชำนาญการ'],
  ['ทั่วไป', 'อาวุโส'],
  ['วิชาการ', 'ชำนาญการพิเศษ'],
  ['อำนวยการ', 'ต้น'],
  ['ทั่วไป', 'ทักษะพิเศษ'],
  ['วิชาการ', 'เชี่ยวชาญ'],
  ['อำนวยการ', 'สูง'],
  ['วิชาการ', 'ทรงคุณวุฒิ'],
  ['บริหาร', 'ต้น'],
  ['บริหาร', 'สูง'],
]

/** The position level codes that have the same meaning in all government HR systems (PS-03). */
const codedTypes: Readonly<Record<string, PositionType>> = {O: 'ทั่วไป', K: 'วิชาการ'}

/** Maps the common abbreviations of levels, written without dots, to level codes. */
const abbreviated = new Map(
  Object.entries({ปง: 'O1', ชง: 'O2', อว: 'O3', ทษ: 'O4', ปก: 'K1', ชก: 'K2', ชพ: 'K3', ชกพ: 'K3', ชช: 'K4', ทว: 'K5'}),
)

const typeAndLevel = new RegExp(`^(${positionTypes.join('|')})[/,-]?(?:ระดับ)?(.+)$`)

/**
 * The level codes M, D and S are ambiguous: M means managerial (อำนวยการ) in one HR system and executive (บริหาร) in
 * another. Only the digit after the letter is reliable (PS-03).
 */
const ambiguousCode = /^[MSD]([12])?$/

/** The rank of a level in its type, from 0 for the lowest; -1 if the type does not have the level. */
export const levelRank = (type: PositionType, level: PositionLevel): number =>
  (levelsByPositionType[type] as readonly PositionLevel[]).indexOf(level)

/** The next higher level of the same position type. Null if the level is the highest, or either value is unknown. */
export function nextLevelOf({positionType, positionLevel}: TypeAndLevel): PositionLevel | null {
  const [type, level] = rankedPositionLevels[rankAmongAllLevels({positionType, positionLevel})] ?? []
  return (type && level && levelsByPositionType[type][levelRank(type, level) + 1]) ?? null
}

/** Whether this type has this level. */
export const isLevelOfPositionType = (level: PositionLevel, type: PositionType): boolean => levelRank(type, level) >= 0

/**
 * Returns the position type to which a level belongs. Returns null for ต้น (primary) and สูง (higher), because more
 * than one type has those levels.
 */
export function inferPositionTypeFromLevel(level: PositionLevel): PositionType | null {
  const types = positionTypes.filter((type) => isLevelOfPositionType(level, type))
  return types.length === 1 ? types[0]! : null
}

type ParseFailure = {ok: false; problem: Message; hint: Message}
type ReadType = {ok: true; type: PositionType} | ParseFailure
/** The result of parsing a level. `type` is null if the text names only the level. */
type ReadLevel = {ok: true; level: PositionLevel; type: PositionType | null} | ParseFailure

/** Reads a position type such as `วิชาการ` or `ประเภทวิชาการ`; the text must not be empty. */
export function readPositionType(text: string): ReadType {
  const word = normaliseTerm(text)
  const type = positionTypes.find((each) => each === word)
  if (type) return {ok: true, type}
  return ambiguity(word) ?? parseFailure('positionType.unknown', {value: cleanText(text)}, positionTypes)
}

/**
 * Reads a level such as `ชำนาญการ`, `ชก.`, `อำนวยการระดับต้น` or `k 2`. The text must not be empty. `type` is that of
 * the same row, if known.
 */
export function readPositionLevel(text: string, type: PositionType | null): ReadLevel {
  const word = normaliseTerm(text)
  const ambiguous = ambiguity(word)
  if (ambiguous) return ambiguous
  const [, named, rest = word] = typeAndLevel.exec(word) ?? []
  const [, letter = '', place = ''] = /^([OK])(\d)$/.exec(abbreviated.get(rest.replaceAll('.', '')) ?? rest) ?? []
  const coded = codedTypes[letter] ?? (named as PositionType | undefined) ?? null
  const levels: readonly PositionLevel[] = coded ? levelsByPositionType[coded] : positionLevels
  const level = place ? levels[Number(place) - 1] : levels.find((each) => each === rest)
  if (!level) return unknownLevel(cleanText(text), type)
  const belongs = type === null || (isLevelOfPositionType(level, type) && (coded === null || coded === type))
  if (belongs) return {ok: true, level, type: coded}
  return parseFailure('positionLevel.otherType', {level, type}, levelsByPositionType[type])
}

/**
 * Normalises a position type or level for comparison. Removes spaces and a leading `ประเภท` (type) or `ระดับ` (level),
 * converts Thai digits to Arabic ones, and upper-cases letters.
 */
const normaliseTerm = (text: string): string =>
  arabicDigits(cleanText(text))
    .replace(/\s/g, '')
    .replace(/^(?:ประเภท|ระดับ)+/, '')
    .toUpperCase()

function ambiguity(word: string): ParseFailure | null {
  const found = ambiguousCode.exec(word)
  if (!found) return null
  const levels = found[1] ? [levelsByPositionType.อำนวยการ[Number(found[1]) - 1]!] : levelsByPositionType.อำนวยการ
  const choices = levels.flatMap((level) => [`อำนวยการ ${level}`, `บริหาร ${level}`])
  return parseFailure('positionLevel.ambiguous', {code: word}, choices)
}

const unknownLevel = (value: string, type: PositionType | null): ParseFailure =>
  type
    ? parseFailure('positionLevel.unknownInType', {value, type}, levelsByPositionType[type])
    : parseFailure('positionLevel.unknown', {value}, positionLevels)

const parseFailure = (reason: string, values: Message['values'], choices: readonly string[]): ParseFailure => ({
  ok: false,
  problem: {key: `workbook.${reason}`, values},
  hint: {key: 'workbook.choices', values: {choices: choices.join(', ')}},
})

type Version = {from: Day; to: Day | null; baht: Partial<Record<PositionType, Partial<Record<PositionLevel, number>>>>}

const versions: readonly Version[] = table.versions

/**
 * The highest salary of a level on a day, in satang (SL-06); null if no table was in force or it does not have the
 * level.
 */
export function salaryCeiling(type: PositionType, level: PositionLevel, day: Day): number | null {
  const version = versions.find(({from, to}) => from <= day && (to === null || day <= to))
  const baht = version?.baht[type]?.[level]
  return baht === undefined ? null : baht * 100
}

type TypeAndLevel = {positionType: string | null; positionLevel: string | null}

const rankAmongAllLevels = ({positionType, positionLevel}: TypeAndLevel): number =>
  rankedPositionLevels.findIndex(([type, level]) => level === positionLevel && type === (positionType ?? type))

/**
 * Whether a change of level is a promotion: to a higher level of the same type, or to a higher managerial or executive
 * level. Any other change of type is a move (ย้าย).
 */
export function isPromotion(before: TypeAndLevel, after: TypeAndLevel): boolean {
  const from = rankAmongAllLevels(before)
  const to = rankAmongAllLevels(after)
  const fromType = rankedPositionLevels[from]?.[0]
  const toType = rankedPositionLevels[to]?.[0]
  return from >= 0 && to > from && (fromType === toType || toType === 'อำนวยการ' || toType === 'บริหาร')
}
