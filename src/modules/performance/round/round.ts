// A round of appraisals: the rules that are announced before it begins, and the last day of each step.

import {z} from 'zod'
import type {Translate} from '#core'
import {codeOf, type Problem} from '#lib'
import type {Day} from '#thai'
import {
  optionalText,
  optionalWholeNumber,
  problemAt,
  requiredText,
  thaiDate,
  wholeNumber,
  withCrossChecks,
  words,
} from '#web/fields'
import type {AppraisalRoundTable, RoundState} from '../appraisal/tables.ts'
import {formatWeight, weightPlaces, wholeWeight} from '../decimal.ts'
import {decimal} from '../decimal-field.ts'
import {type Competencies, positionTypes} from './competencies.ts'
import {type Band, type Scheme, schemeOn} from './scheme.ts'

export const appraisalsPath = '/appraisal'
export const roundsPath = `${appraisalsPath}/rounds`
export const roundPath = (id: string): string => `${roundsPath}/${id}`

/** The workbook that leads from the results to an order on pay rises. */
export const salaryAnnexPath = (id: string): string => `${roundPath(id)}/salary-annex.xlsx`

export const roundSubject = 'AppraisalRound'
export const roundMatter = 'appraisal-announcement'

export const roundTones = {
  draft: 'neutral',
  proposed: 'attention',
  approved: 'info',
  announced: 'info',
  open: 'attention',
  told: 'good',
  destroyed: 'neutral',
} as const satisfies Record<RoundState, string>

export const schemeOf = ({staffKind, startsOn}: Pick<AppraisalRoundTable, 'staffKind' | 'startsOn'>): Scheme =>
  schemeOn(staffKind, startsOn)

type Named = Pick<AppraisalRoundTable, 'staffKind' | 'startsOn' | 'number' | 'fiscalYear'>

/** A name such as 'ข้าราชการ รอบที่ 1 ปีงบประมาณ พ.ศ. 2570'. */
export const roundName = (round: Named, {t}: {t: Translate}): string =>
  t(schemeOf(round).rounds.length > 1 ? 'appraisalRound.name' : 'appraisalRound.yearName', {
    kind: round.staffKind,
    number: round.number,
    year: round.fiscalYear,
  })

/** For disposal lists and holds. Its end tells apart the rounds of several units and kinds of staff. */
export const roundCode = ({id, number, fiscalYear}: Pick<AppraisalRoundTable, 'id' | 'number' | 'fiscalYear'>) =>
  `${number}/${fiscalYear}-${codeOf(id)}`

export const bandsOf = ({bands}: Pick<AppraisalRoundTable, 'bands'>): Band[] => JSON.parse(bands) as Band[]

export const competenciesIn = ({competencies}: Pick<AppraisalRoundTable, 'competencies'>): Competencies =>
  JSON.parse(competencies) as Competencies

const version = z.coerce.number().int().catch(0)

export const newRounds = z.object({unitId: requiredText(26), fiscalYear: wholeNumber(2550, 2700)})

const percent = () => decimal({places: weightPlaces, min: 0, max: wholeWeight})

/** The fields for the lower limit of each band, the highest first. The lowest band begins at 0 and has none. */
export const bandField = (at: number): string => `band${at}`
export const typeField = (at: number): string => `type${at}`

const bandFields = Object.fromEntries([0, 1, 2, 3].map((at) => [bandField(at), percent()])) as Record<
  string,
  ReturnType<typeof percent>
>
const typeFields = Object.fromEntries(positionTypes.map((_type, at) => [typeField(at), optionalText(4000)]))

const announcement = z.object({
  method: requiredText(8000),
  resultsWeight: percent(),
  behaviourWeight: percent(),
  lateLimit: optionalWholeNumber(0, 366),
  agreedBy: thaiDate(),
  scoredBy: thaiDate(),
  reviewedBy: thaiDate(),
  acknowledgedBy: thaiDate(),
  forAll: words(200),
  version,
})

type Typed = z.output<typeof announcement> & Record<string, unknown>

/**
 * Reads the announcement as columns of the round. Weights must add up to 100, each band must begin below the one
 * before, and no step may end before the one before it.
 */
export const announcementForm = (round: AppraisalRoundTable) =>
  typedAnnouncement(round).transform((typed) => {
    const input = typed as unknown as Typed
    return {changes: announced(input, round), version: input.version}
  })

const typedAnnouncement = (round: AppraisalRoundTable) =>
  withCrossChecks(announcement.extend({...bandFields, ...typeFields}), (input) => [
    ...weightProblems(input, schemeOf(round)),
    ...bandProblems(input as Typed, schemeOf(round)),
    ...dayProblems(input, round),
  ])

function weightProblems(
  {resultsWeight, behaviourWeight}: Partial<z.output<typeof announcement>>,
  {resultsAtLeast}: Scheme,
): Problem[] {
  const problems: Problem[] = []
  if (resultsWeight !== undefined && resultsWeight < resultsAtLeast)
    problems.push(problemAt('resultsWeight', 'appraisalRound.problem.results', {least: formatWeight(resultsAtLeast)}))
  if (resultsWeight !== undefined && behaviourWeight !== undefined && resultsWeight + behaviourWeight !== wholeWeight)
    problems.push(
      problemAt('behaviourWeight', 'appraisal.problem.weights', {sum: formatWeight(resultsWeight + behaviourWeight)}),
    )
  return problems
}

function bandProblems(input: Typed, {lowestPass}: Scheme): Problem[] {
  const from = [0, 1, 2, 3].map((at) => input[bandField(at)] as number | undefined)
  const falls = from.flatMap((value, at) => {
    const above = from[at - 1]
    return value !== undefined && above !== undefined && value >= above
      ? [problemAt(bandField(at), 'appraisalRound.problem.bands')]
      : []
  })
  const lowest = from.at(-1)
  if (lowest === undefined || lowest >= lowestPass || falls.length > 0) return falls
  return [problemAt(bandField(3), 'appraisalRound.problem.lowestPass', {least: formatWeight(lowestPass)})]
}

const steps = ['agreedBy', 'scoredBy', 'reviewedBy', 'acknowledgedBy'] as const

function dayProblems(
  input: Partial<Record<(typeof steps)[number], Day>>,
  {startsOn, endsOn}: Pick<AppraisalRoundTable, 'startsOn' | 'endsOn'>,
): Problem[] {
  return steps.flatMap((step, at): Problem[] => {
    const day = input[step]
    const before = at === 0 ? startsOn : at === 1 ? endsOn : input[steps[at - 1] ?? step]
    if (day === undefined || before === undefined || day >= before) return []
    return [problemAt(step, 'appraisalRound.problem.order', {day: before})]
  })
}

function announced(input: Typed, {bands}: Pick<AppraisalRoundTable, 'bands'>) {
  const {method, resultsWeight, behaviourWeight, lateLimit, agreedBy, scoredBy, reviewedBy, acknowledgedBy} = input
  const names = (text: unknown) => [
    ...new Set(
      String(text ?? '')
        .split('\n')
        .map((line) => line.trim())
        .filter(Boolean),
    ),
  ]
  const byType = Object.fromEntries(positionTypes.map((type, at) => [type, names(input[typeField(at)])]))
  const competencies: Competencies = {forAll: input.forAll, byType}
  const grades = bandsOf({bands}).map(({grade}, at, all) => ({
    grade,
    from: at === all.length - 1 ? 0 : Number(input[bandField(at)]),
  }))
  return {
    method,
    resultsWeight,
    behaviourWeight,
    lateLimit,
    agreedBy,
    scoredBy,
    reviewedBy,
    acknowledgedBy,
    bands: JSON.stringify(grades),
    competencies: JSON.stringify(competencies),
  }
}

export type Announcement = ReturnType<typeof announced>

/** A step without words of its own. */
export const roundStep = z.object({version})

export const publication = z.object({announcedOn: thaiDate(), announcementNumber: requiredText(120), version})
export type Publication = z.output<typeof publication>
