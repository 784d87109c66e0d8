// The salary bases and ceilings by level (SR-02, SR-05), and the maximum wage of each group of government employees
// (พนักงานราชการ). All amounts are in satang.

import {readJson} from '#lib'
import shipped from '#rules/parameters/salary-bases.json' with {type: 'json'}
import {buildNormalisedSearchText} from '#thai'
import type {SalaryScaleTable} from '../tables.ts'

/**
 * The salary table's row for one position level: the base amounts for calculating increases, and the maximum salary. If
 * `below` is set, the row applies only to the positions in `titles`, and only to salaries under that amount.
 */
type LevelRow = {
  type: string
  level: string
  split: number
  lowerBase: number
  upperBase: number
  ceiling: number
  below: number | null
  titles: string | null
}

export type SalaryBasesAndCeilings = {levels: LevelRow[]; groupMaxima: Record<string, number>}

export const payGroups = ['services', 'technical', 'administration', 'professional', 'specialist', 'expert'] as const

export const parseSalaryBases = ({
  levels,
  groupMaxima,
}: Pick<SalaryScaleTable, 'levels' | 'groupMaxima'>): SalaryBasesAndCeilings => ({
  levels: readJson<LevelRow[]>(levels),
  groupMaxima: readJson(groupMaxima),
})

/** The salary table supplied with Mukda. It only prefills the form: no round uses it until HR has confirmed it. */
export const defaultSalaryBases: SalaryBasesAndCeilings = {
  levels: shipped.levels.map(({type, level, split, lowerBase, upperBase, ceiling, below}) => ({
    type,
    level,
    split: split * 100,
    lowerBase: lowerBase * 100,
    upperBase: upperBase * 100,
    ceiling: ceiling * 100,
    below: below === null ? null : below * 100,
    titles: null,
  })),
  groupMaxima: {},
}

type Post = {positionType: string | null; positionLevel: string | null; positionTitle: string | null}

/**
 * Whether a position title is in a list of titles. Prefixes match, because registers may append the level to a title.
 */
const matchesAnyTitle = (title: string | null, titles: string | null): boolean =>
  (titles?.split(/[,\n]/) ?? [])
    .map((each) => buildNormalisedSearchText(each))
    .some((each) => each !== '' && buildNormalisedSearchText(title ?? '').startsWith(each))

/**
 * Looks up the calculation base and the ceiling for a position and salary. Returns null if the table lacks the level.
 */
export function findSalaryBase(
  {levels}: SalaryBasesAndCeilings,
  post: Post,
  salary: number,
): {base: number; ceiling: number} | null {
  const ofLevel = levels.filter(({type, level}) => type === post.positionType && level === post.positionLevel)
  const row =
    ofLevel.find(
      ({below, titles}) => below !== null && salary < below && matchesAnyTitle(post.positionTitle, titles),
    ) ?? ofLevel.find(({below}) => below === null)
  return row ? {base: salary < row.split ? row.lowerBase : row.upperBase, ceiling: row.ceiling} : null
}
