// The screening committee of a round, its opinions, and the decisions on its objections.
import {z} from 'zod'
import {answer, choice, optionalText, problemAt, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import type {AppraisalState} from '../../appraisal/tables.ts'
import {roundPath} from '../../round/round.ts'

/** Forms that are scored but not told. */
export const underScreening: readonly AppraisalState[] = ['scored', 'forwarded', 'reviewed']

/** The kind's name in `rules/parameters/committee-kinds.json`. */
export const screeningKind = 'screening'

export const screeningPath = (roundId: string): string => `${roundPath(roundId)}/screening`
export const opinionsPath = (roundId: string): string => `${roundPath(roundId)}/opinions`
export const answerPath = (roundId: string, id: string): string => `${opinionsPath(roundId)}/${id}/answer`

const version = z.coerce.number().int().catch(0)

export const screeningForm = z.object({committeeId: requiredText(26), version})
export type ScreeningInput = z.output<typeof screeningForm>

/**
 * An opinion on one form (`form`), on the list of an office (`unit`) or, without either, on the whole list. An
 * objection needs a reason.
 */
export const opinionForm = withCrossChecks(
  z.object({
    meetingId: requiredText(26),
    form: optionalText(26),
    unit: optionalText(26),
    agrees: answer(),
    opinion: optionalText(8000),
  }),
  ({agrees, opinion}) => [
    ...(agrees === null ? [problemAt('agrees', 'form.choiceRequired')] : []),
    ...(agrees === false && opinion === null ? [problemAt('opinion', 'calibration.problem.reason')] : []),
  ],
)
export type OpinionInput = z.output<typeof opinionForm>

/** 'kept': the score stands. 'reconsidered': the assessor has to look at it again. */
export const answers = ['kept', 'reconsidered'] as const

export const answerForm = z.object({
  answer: choice(answers),
  answeredOn: thaiDate(),
  answerReason: requiredText(8000),
  version,
})
export type AnswerInput = z.output<typeof answerForm>
