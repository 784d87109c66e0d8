// The questions and the gate of an order that composes an inquiry committee: a wrong one voids the whole inquiry.

import type {Problem} from '#lib'
import {levelsOf, postsHeldOn} from '#modules/personnel'
import {isCalled} from '#thai'
import type {Member} from '../docket/details.ts'
import type {StepSummary} from '../docket/dossier.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {civilServant, jointOf} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import type {At, Refuse} from '../step/step.ts'
import {compositionFaults, type Fault} from './members.ts'
import {field, fieldOfMember, membersTyped, namingProblems, problem} from './naming.ts'

// Whether the chair's post is lower than that of an accused.

type Ranked = Pick<Member, 'positionType' | 'positionLevel'>

const rankOf = ({positionType, positionLevel}: Ranked): number =>
  (levelsOf as Record<string, readonly string[]>)[positionType ?? '']?.indexOf(positionLevel ?? '') ?? -1

/** Null: the Act orders levels only within one type of post (s.46), so a person has to compare these. */
export function isBelow(chair: Ranked, accused: Ranked): boolean | null {
  const own = rankOf(chair)
  const other = rankOf(accused)
  return chair.positionType === accused.positionType && own >= 0 && other >= 0 ? own < other : null
}

/** Another commander appoints together with the governor. */
export const isJoint = (accused: readonly AccusedTable[]): boolean =>
  ['together', 'regulation'].includes(jointOf({accused}).appointer ?? '')

/** An empty seat is said with all other faults, so no question here is required by itself. */
export function compositionAsks(joint: boolean, before: readonly Member[] = []) {
  const first = (name: string) =>
    before
      .filter((member) => fieldOfMember(member) === name)
      .map((member) => (name === 'outside' ? `${member.name}, ${member.post}` : member.name))
      .join('\n')
  const seat = (name: string, optional = false) => ({...field(name), first: first(name), optional})
  return {
    chair: ask.optionalText(240, seat('chair')),
    rankConfirmed: ask.flag(field('rankConfirmed')),
    members: ask.optionalLines(4000, {...seat('members', joint), rows: 3}),
    ...(joint && {outside: ask.optionalLines(4000, {...seat('outside', true), rows: 2})}),
    secretary: ask.optionalText(240, seat('secretary')),
    qualified: ask.optionalText(240, field('qualified')),
    qualification: ask.optionalOne(ask.worded('inquiry.qualification', ['degree', 'training', 'experience']), {
      label: 'inquiry.field.qualification',
    }),
  }
}

type CompositionInput = Parameters<typeof membersTyped>[1] & {
  rankConfirmed: boolean
  qualified: string | null
  qualification: string | null
}

export async function composed(at: At, input: CompositionInput, refuse: Refuse, before: readonly Member[] = []) {
  const members = await membersTyped(at, input, refuse, before)
  const {qualified, qualification, rankConfirmed} = input
  const meant = members.filter(({name}) => qualified !== null && isCalled(name, qualified.replace(/\s*\(.*\)$/, '')))
  if (qualified !== null && meant.length === 0) refuse('qualified', 'inquiry.problem.notAMember', {name: qualified})
  if (qualified !== null && qualification === null) refuse('qualification', 'inquiry.problem.noQualification')
  return {
    members: members.map((member) => (member === meant[0] ? {...member, qualified: true} : member)),
    chairBelowAccused: false,
    rankConfirmed,
  }
}

/** What the officer vouched for stays under the step. */
export const vouched = (answers: StepSummary): StepSummary =>
  answers.filter(({label}) => /\.(rankConfirmed|qualified|qualification)$/.test(label))

const fieldOfFault: Record<Fault, string> = {
  'too-few': 'members',
  'no-chair': 'chair',
  'no-secretary': 'secretary',
  'none-qualified': 'qualified',
  'chair-below': 'chair',
}

type Composed = {members: Member[]; rankConfirmed?: boolean; fewest: number; accused: readonly AccusedTable[]}

/** By the posts of today, as either may have changed since the order was typed. A `sittingChair` was compared before. */
export async function compositionProblems(at: At, order: Composed, sittingChair?: Member): Promise<Problem[]> {
  const {members, rankConfirmed, fewest, accused} = order
  const ids = [...members, ...accused].flatMap(({officialId}) => officialId ?? [])
  const posts = await postsHeldOn(at.db, ids, at.today)
  const today = (person: {officialId: string | null}) => posts.find(({officialId}) => officialId === person.officialId)
  const problems = await namingProblems(at, members)
  for (const member of members) {
    const {personnelType = civilServant, status} = today(member) ?? {}
    const {name} = member
    if (personnelType !== civilServant) problems.push(problem(fieldOfMember(member), 'noCivilServant', {name}))
    if (status === 'พักราชการ') problems.push(problem(fieldOfMember(member), 'suspended', {name}))
  }
  const chair = members.find(({capacity, key}) => capacity === 'chair' && key !== sittingChair?.key)
  const own = chair && today(chair)
  for (const who of own ? accused : []) {
    const other = today(who) ?? who
    const below = isBelow(own ?? other, other)
    const values = {chair: own?.post ?? '-', name: who.name, post: other.post ?? '-'}
    if (below) problems.push(problem('chair', 'chairBelow', values))
    if (below === null && !rankConfirmed) problems.push(problem('rankConfirmed', 'notComparable', values))
  }
  const faults = compositionFaults(members, fewest, false)
  return [...problems, ...faults.map((fault) => problem(fieldOfFault[fault], `fault.${fault}`, {fewest}))]
}
