// What a meeting decided on an item, who dissented and why, and the tasks that follow.
import {z} from 'zod'
import {
  choice,
  flag,
  optionalChoice,
  optionalText,
  optionalThaiDate,
  optionalWholeNumber,
  requiredText,
} from '#web/fields'
import {penaltyChoices} from './penalty.ts'
import {voteWays} from './vote.ts'

export const resolutionSubject = 'Resolution'

const resolutionsPath = '/resolutions'
export const resolutionPath = (id: string): string => `${resolutionsPath}/${id}`

const version = z.coerce.number().int().catch(0)
const choice3 = ['for', 'against', 'abstain'] as const

export const voteForm = z
  .object({
    way: choice(voteWays),
    for: optionalWholeNumber(0, 200),
    against: optionalWholeNumber(0, 200),
    casting: optionalChoice(['for', 'against']),
    text: optionalText(20_000),
    penalty: optionalChoice(penaltyChoices),
    version,
  })
  .loose()
export type VoteInput = z.output<typeof voteForm>

/** Whether the meeting confirmed minutes with corrections. */
export const correctedForm = z.object({corrected: flag()})

const answerPrefix = 'answer-'
export const answerField = ({id}: {id: string}): string => `${answerPrefix}${id}`

/** What the meeting answers to each remark on the minutes that it confirms. */
export const answersForm = (remarks: readonly {id: string}[]) =>
  z.object(Object.fromEntries(remarks.map((remark) => [answerField(remark), optionalText(8000)])))

export const answersIn = (input: Readonly<Record<string, string | null>>): Map<string, string> =>
  new Map(
    Object.entries(input).flatMap(([name, answer]) => (answer ? [[name.slice(answerPrefix.length), answer]] : [])),
  )

/** Each member's vote, from the fields `choice-<member>`. */
export const choicesIn = (body: Readonly<Record<string, unknown>>) =>
  new Map(
    Object.entries(body)
      .filter(([name]) => name.startsWith('choice-'))
      .map(([name, payload]) => [name.slice('choice-'.length), choice3.find((each) => each === payload) ?? null]),
  )

export const dissentForm = z.object({memberId: requiredText(26), reason: requiredText(8000)})

export const taskForm = z.object({what: requiredText(2000), who: requiredText(240), dueOn: optionalThaiDate()})
