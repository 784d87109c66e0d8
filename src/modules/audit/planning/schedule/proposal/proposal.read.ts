import {can, canSome, type Deps} from '#core'
import {forbidden} from '#lib'
import {fiscalYearEnd} from '#thai'
import {type Ctx, parseQueryParams} from '#web'
import {buildFieldError, optionalThaiDate, zodErrorToFieldErrors} from '#web/fields'
import {readSchedule} from '../read-schedule.ts'
import {proposeSchedule} from './proposer.ts'
import {loadSchedulingInput} from './scheduling-input.ts'

/**
 * Calculates a proposed audit schedule. Only the chief audit executive may see the proposal, because its explanations
 * reveal other auditors' conflicts of interest.
 */
export async function loadScheduleProposal(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'lead', 'Engagement')) throw forbidden()
  const read = await readSchedule(ctx, deps)
  if (!can(ability, 'lead', 'Engagement', {unitId: read.unitId})) throw forbidden()
  const {from = ''} = parseQueryParams(ctx)
  const {data: day = null, error} = optionalThaiDate().safeParse(from)
  const problems = error ? zodErrorToFieldErrors(error).map(({message}) => ({field: 'from', message})) : []
  const last = fiscalYearEnd(read.year)
  if (day && day > last) problems.push(buildFieldError('from', 'proposal.problem.afterYear', {day: last}))
  const situation = await loadSchedulingInput(deps, ability, read, problems.length > 0 ? null : day)
  return {read, from, problems, span: situation.span, proposal: proposeSchedule(situation)}
}
