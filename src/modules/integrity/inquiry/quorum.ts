// How many members must be there, and who may be counted.
import type {Problem} from '#lib'
import type {Day} from '#thai'
import type {Details} from '../docket/details.ts'
import type {At} from '../step/step.ts'
import {objectionsOf, within} from './members.ts'
import {keyed, problem, unfitMemberProblems} from './naming.ts'
import {sitting} from './stage.ts'

export type Purpose = Details['meeting']['purpose']

/** Half of all members; to charge and to give the opinion, also as many as the smallest committee has. */
export const quorumOf = (purpose: Purpose, members: number, fewest: number): number =>
  Math.max(Math.ceil(members / 2), purpose === 'charge' || purpose === 'opinion' ? fewest : 1)

/** Who rested on the day, or was appointed later, cannot have been there. */
export async function attendanceProblems(
  at: At,
  purpose: Purpose,
  keys: readonly string[],
  onDay: Day,
): Promise<Problem[]> {
  const committee = sitting(at)
  const {members, order} = committee
  const rests = objectionsOf({...at, who: null}, at.today).filter(
    ({step, endedOn}) => step.onDay <= onDay && (endedOn === null || onDay < endedOn),
  )
  const orders = within(committee, 'inquiry-ordered', 'members-changed').filter((step) => step.onDay <= onDay)
  const absent = keyed(members, keys).flatMap(({key, name}) => {
    if (rests.some(({step}) => step.details.memberKey === key)) return problem('present', 'rested', {name})
    const sat = orders.length === 0 || orders.some(({details}) => details.members.some((member) => member.key === key))
    return sat ? [] : problem('present', 'notYetMember', {name})
  })
  const needed = quorumOf(purpose, members.length, order.details.fewest ?? order.details.members.length)
  const present = keys.length - absent.length
  return [
    ...absent,
    ...(present < needed ? [problem('present', 'noQuorum', {needed, members: members.length, present})] : []),
    ...(await unfitMemberProblems(at, members, 'present')),
  ]
}
