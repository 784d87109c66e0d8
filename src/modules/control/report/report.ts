// The province's report on internal control: called for, merged, reviewed, signed and sent.
import {z} from 'zod'
import {type Day, fiscalYearOf} from '#thai'
import {
  alsoBetween,
  choice,
  optionalChoice,
  optionalText,
  problemAt,
  requiredText,
  thaiDate,
  ticked,
  wholeNumber,
} from '#web/fields'
import {eachComponent} from '../control.ts'
import type {Line} from '../sheet.ts'
import type {ReportTable, ReviewTable} from '../tables.ts'

/** Until it goes to the governor, what it rests on can change. */
export const openStates = ['collecting', 'merged', 'reviewed'] as const
export const isOpen = ({state}: Pick<ReportTable, 'state'>): boolean => openStates.some((each) => each === state)

/** What was merged, with the names of that day. */
export type Merged = {
  province: string
  rows: Line[]
  /** Ids of rows. */
  leftOut: string[]
  sent: number
  /** Agencies that had not sent. */
  missing: string[]
  /** Management's own finding, which ปค.1 certifies. */
  inadequate?: true
}

export const verdicts = ['adequate', 'inadequate'] as const
export const verdictOf = (merged: Merged | null) => (merged?.inadequate ? 'inadequate' : 'adequate')

export const isDisputed = ({inadequate}: Merged, review: ReviewTable | undefined): boolean =>
  !inadequate && review?.state === 'signed' && review.opinion === 'inadequate'

export const mergedOf = ({content}: Pick<ReportTable, 'content'>): Merged | null => content && JSON.parse(content)

export const longestMerged = 16_000

/** The agencies that have begun stay called, so none need be ticked when a call is changed. */
export const callChange = z.object({
  dueOn: thaiDate(),
  agencies: z
    .union([z.string(), z.array(z.string())])
    .nullish()
    .transform((given) => [...new Set([given ?? []].flat())]),
})

export const callInput = (today: Day) =>
  z.object({
    fiscalYear: wholeNumber(fiscalYearOf(today) - 5, fiscalYearOf(today)),
    dueOn: thaiDate(),
    agencies: ticked(),
  })

export const mergeInput = z.object({
  ...eachComponent(() => requiredText(longestMerged)),
  verdict: optionalChoice(verdicts),
  addressee: requiredText(240),
  rows: ticked(),
})

export const opinions = ['adequate', 'with-observations', 'inadequate'] as const satisfies ReviewTable['opinion'][]

export const reviewInput = alsoBetween(
  z.object({opinion: choice(opinions), risksSeen: optionalText(8000), observations: optionalText(8000)}),
  ({opinion, risksSeen, observations}) => {
    if (opinion === 'adequate')
      return risksSeen || observations ? [problemAt('opinion', 'control.problem.hasObservations')] : []
    return opinion && observations === null ? [problemAt('observations', 'control.problem.observations')] : []
  },
)

export const sendingInput = ({signedOn}: ReportTable, today: Day) =>
  alsoBetween(z.object({letter: requiredText(120), sentOn: thaiDate()}), ({sentOn}) =>
    sentOn && signedOn && (sentOn < signedOn || sentOn > today)
      ? [problemAt('sentOn', 'control.problem.sentOn', {day: signedOn})]
      : [],
  )

/** The number of the law that says by when the report is sent. */
export const daysToSend = {rule: 'comptroller-general/internal-control-report-in-90-days', name: 'days'}
