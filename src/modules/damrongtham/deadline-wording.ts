import type {Deps} from '#core'
import {type DeadlineWording, listRuleDeadlines} from '#modules/compliance'

/** The deadline of one of the centre's rules is not named in email, but is in the calendar, like the centre's other tasks. */
export const markDiscreet = (wording: NonNullable<DeadlineWording>): DeadlineWording => ({
  ...wording,
  secret: false,
  isDiscreet: true,
})

/** Returns the IDs of the records that have an open deadline under a rule, and are therefore on Today already. */
export const loadIdsWithDeadline = async (deps: Deps, ruleId: string): Promise<Set<string>> =>
  new Set((await listRuleDeadlines(deps, [ruleId])).map(({subjectId}) => subjectId))
