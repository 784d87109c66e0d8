// The form of one official: its addresses, and what the people who take part may type into it.
import {z} from 'zod'
import {idPattern, type Problem} from '#lib'
import {answer, flag, optionalText, problemAt, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import {formatWeight, weightPlaces, wholeWeight} from '../decimal.ts'
import {optionalDecimal} from '../decimal-field.ts'
import {highestLevel} from './score.ts'
import type {AppraisalItemTable, AppraisalShareTable, AppraisalState} from './tables.ts'

export const followJob = 'performance.follow-officials'

export const makeFormsJob = 'performance.make-appraisals'

export const formsPath = '/appraisals'
export const assessmentsPath = `${formsPath}/to-assess`
export const reviewsPath = `${formsPath}/to-review`
/** Where a superior agrees to many forms at once. */
export const agreementPath = `${reviewsPath}/agreement`
export const formPath = (id: string): string => `${formsPath}/${id}`
export const sharePath = ({appraisalId, id}: Pick<AppraisalShareTable, 'appraisalId' | 'id'>): string =>
  `${formPath(appraisalId)}/shares/${id}`

export const appraisalSubject = 'Appraisal'
/** The same rows as `Appraisal`, for readers who may see the result. */
export const resultSubject = 'AppraisalResult'
export const shareSubject = 'AppraisalShare'
export const grievanceSubject = 'AppraisalGrievance'

export const stateTones = {
  'under-way': 'info',
  scored: 'attention',
  forwarded: 'attention',
  reviewed: 'info',
  told: 'attention',
  acknowledged: 'good',
} as const satisfies Record<AppraisalState, string>

/** The most forms that can be agreed to at once: one page of the list. */
const mostAtOnce = 50

const version = z.coerce.number().int().catch(0)

/** The most indicators that can be agreed for one share. */
export const mostIndicators = 12
export const indicatorFields = (at: number) => ({name: `name${at}`, target: `target${at}`, weight: `weight${at}`})

export type Indicator = {name: string; target: string | null; weight: number}

const rows = Array.from({length: mostIndicators}, (_, at) => indicatorFields(at))

const typedIndicators = withCrossChecks(
  z.object({
    ...Object.fromEntries(
      rows.flatMap(({name, target, weight}) => [
        [name, optionalText(1000)],
        [target, optionalText(2000)],
        [weight, optionalDecimal({places: weightPlaces, min: 1, max: wholeWeight})],
      ]),
    ),
    agreed: flag(),
    version,
  }),
  (input) => indicatorProblems(input as Record<string, unknown>),
)

function indicatorProblems(input: Record<string, unknown>): Problem[] {
  const used = rows.filter(({name, target, weight}) => input[name] || input[target] || input[weight])
  const missing = used.flatMap(({name, weight}): Problem[] => [
    ...(input[name] === null ? [problemAt(name, 'form.required')] : []),
    ...(input[weight] === null ? [problemAt(weight, 'form.required')] : []),
  ])
  if (used.length === 0) return [problemAt(indicatorFields(0).name, 'form.required')]
  const weights = used.map(({weight}) => input[weight])
  const sum = weights.reduce<number>((total, weight) => total + (typeof weight === 'number' ? weight : 0), 0)
  // a weight that cannot be read has a problem of its own, and the sum would be wrong
  if (missing.length > 0 || weights.includes(undefined) || sum === wholeWeight) return missing
  return [problemAt(used.at(-1)?.weight ?? '', 'appraisal.problem.weights', {sum: formatWeight(sum)})]
}

/** The indicators of a share, in order. Their weights add up to 100. `agreed`: the assessor settles them. */
export const indicatorsForm = typedIndicators.transform((input) => {
  const typed = input as Record<string, unknown> & {agreed: boolean; version: number}
  const indicators = rows.flatMap((row): Indicator[] =>
    typeof typed[row.name] === 'string'
      ? [
          {
            name: String(typed[row.name]),
            target: typed[row.target] as string | null,
            weight: Number(typed[row.weight]),
          },
        ]
      : [],
  )
  return {indicators, agreed: typed.agreed, version: typed.version}
})
export type Indicators = z.output<typeof indicatorsForm>

export const levelField = ({kind, number}: Pick<AppraisalItemTable, 'kind' | 'number'>): string => `${kind}${number}`
export const noteField = (item: Pick<AppraisalItemTable, 'kind' | 'number'>): string => `${levelField(item)}Note`

type Items = readonly Pick<AppraisalItemTable, 'id' | 'kind' | 'number'>[]

/** A level for every item. Some may still be missing, unless the levels are sent as `finished`. */
export const levelsForm = (items: Items) =>
  withCrossChecks(
    z.object({
      ...Object.fromEntries(
        items.flatMap((item) => [
          [levelField(item), optionalDecimal({places: 2, min: 100, max: highestLevel})],
          [noteField(item), optionalText(2000)],
        ]),
      ),
      comment: optionalText(8000),
      finished: flag(),
      version,
    }),
    (typed) => {
      const input = typed as Record<string, unknown>
      const missing = items.filter((item) => input.finished && input[levelField(item)] === null)
      return missing.map((item) => problemAt(levelField(item), 'appraisal.problem.level'))
    },
  ).transform((typed) => {
    const input = typed as Record<string, unknown>
    return {
      levels: items.map((item) => ({
        id: item.id,
        level: input[levelField(item)] as number | null,
        note: input[noteField(item)] as string | null,
      })),
      comment: input.comment as string | null,
      finished: input.finished === true,
      version: Number(input.version),
    }
  })
export type Levels = z.output<ReturnType<typeof levelsForm>>

const opinion = z.object({agrees: answer(), reason: optionalText(4000), version})

/** Whoever disagrees must give a reason. */
const opinionProblems = ({agrees, reason}: Partial<z.output<typeof opinion>>): Problem[] => [
  ...(agrees === null ? [problemAt('agrees', 'form.choiceRequired')] : []),
  ...(agrees === false && reason === null ? [problemAt('reason', 'appraisal.problem.reason')] : []),
]

export const reviewForm = withCrossChecks(opinion, opinionProblems)
export type Review = z.output<typeof reviewForm>

/** The same from the printed form, with the day on which it was signed. */
export const reviewOnPaperForm = withCrossChecks(opinion.extend({on: thaiDate()}), opinionProblems)
export type ReviewOnPaper = z.output<typeof reviewOnPaperForm>

/** Reads the forms that a list showed, each as `id.version`. */
export const seenForms = (text: string): {id: string; version: number}[] =>
  text
    .split(',')
    .slice(0, mostAtOnce)
    .flatMap((each) => {
      const [id = '', version] = each.split('.')
      return idPattern.test(id) ? [{id, version: Number(version)}] : []
    })

export const acknowledgement = z.object({version})

/** What happened to the printed result: the official signed it, or refused to before a witness. */
export const toldOnPaperForm = withCrossChecks(
  z.object({signed: answer(), on: thaiDate(), witness: optionalText(240), reason: optionalText(4000), version}),
  ({signed, witness}) => [
    ...(signed === null ? [problemAt('signed', 'form.choiceRequired')] : []),
    ...(signed === false && witness === null ? [problemAt('witness', 'appraisal.problem.witness')] : []),
  ],
)
export type ToldOnPaper = z.output<typeof toldOnPaperForm>

export const developmentForm = z.object({need: requiredText(1000), way: requiredText(1000), period: requiredText(240)})
export type Development = z.output<typeof developmentForm>

export const grievanceForm = z.object({reason: requiredText(20_000), filedOn: thaiDate(), filedWith: requiredText(240)})
export type GrievanceTyped = z.output<typeof grievanceForm>

export const outcomeForm = z.object({outcome: requiredText(20_000), decidedOn: thaiDate(), version})
export type Outcome = z.output<typeof outcomeForm>

export const assessorForm = z.object({assessor: requiredText(300), reason: requiredText(2000), version})
export type AssessorTyped = z.output<typeof assessorForm>
