// An agency's own assessment: the components of ปค.4 and the rows of ปค.5.
import {z} from 'zod'
import type {Message} from '#lib'
import type {Day} from '#thai'
import {alsoBetween, choice, optionalChoice, optionalText, optionalThaiDate, problemAt, requiredText} from '#web/fields'
import {components, eachComponent, progresses} from '../control.ts'
import type {AssessmentTable, RowTable} from '../tables.ts'

export const longest = {component: 4000, cell: 2000}

export const componentsInput = z.object(eachComponent(() => optionalText(longest.component)))

/** `followsUp`: the row had an improvement last year. */
export const rowInput = (followsUp: boolean) =>
  alsoBetween(
    z.object({
      progress: followsUp ? choice(progresses) : optionalChoice([]),
      progressWords: followsUp ? requiredText(longest.cell) : optionalChoice([]),
      process: requiredText(longest.cell),
      risk: requiredText(longest.cell),
      control: requiredText(longest.cell),
      evaluation: requiredText(longest.cell),
      remaining: optionalText(longest.cell),
      improvement: optionalText(longest.cell),
      owner: optionalText(240),
      dueOn: optionalThaiDate(),
    }),
    (input) => {
      if (!input.remaining && !input.improvement) return []
      return (['remaining', 'improvement', 'owner', 'dueOn'] as const)
        .filter((name) => input[name] === null)
        .map((name) => problemAt(name, 'control.problem.improvementParts'))
    },
  )

export type RowInput = z.output<ReturnType<typeof rowInput>>

/** An assessment with its rows, and the last one that the agency sent before with its own. */
export type Whole = {
  assessment: AssessmentTable
  rows: RowTable[]
  earlier: AssessmentTable | undefined
  earlierRows: RowTable[]
}

export const uncopied = ({rows, earlierRows}: Whole): RowTable[] =>
  earlierRows.filter(({id}) => !rows.some(({earlierId}) => earlierId === id))

/** Why it cannot be sent yet. */
export function gapsOf(whole: Whole): Message[] {
  const {assessment, rows} = whole
  const counts = {
    components: components.filter((name) => assessment[name] === null).length,
    rows: Number(rows.length === 0),
    unevaluated: rows.filter(({evaluation}) => evaluation === null).length,
    unfollowed: uncopied(whole).filter(({improvement}) => improvement !== null).length,
  }
  return Object.entries(counts).flatMap(([gap, number]) =>
    number > 0 ? [{key: `control.gap.${gap}`, values: {number}}] : [],
  )
}

export const isLate = ({state}: Pick<AssessmentTable, 'state'>, dueOn: Day, today: Day): boolean =>
  state !== 'submitted' && dueOn < today
