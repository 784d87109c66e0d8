// Parses the members' names that are entered for an appointment order, and checks that each member is eligible.

import {newId, type Problem} from '#lib'
import {isGone, type PostHeld, postsHeldOn} from '#modules/personnel'
import {isCalled} from '#thai'
import type {Member} from '../docket/details.ts'
import type {StepSummary} from '../docket/dossier.ts'
import {concernsOf} from '../docket/guard.ts'
import type {Somebody} from '../docket/tables.ts'
import * as ask from '../step/ask.ts'
import type {At, Refuse} from '../step/step.ts'

export const field = (name: string) => ({label: `inquiry.field.${name}`, help: `inquiry.help.${name}`})

export const problem = (field: string, key: string, values?: Record<string, string | number>): Problem => ({
  field,
  message: {key: `inquiry.problem.${key}`, ...(values && {values})},
})

export const fieldOfMember = ({capacity, officialId}: Member): string =>
  capacity !== 'member' ? capacity : officialId === null ? 'outside' : 'members'

export const asSomebody = ({officialId, name}: Member): Somebody => ({officialId, accountId: null, name})

export const memberChoices = (members: readonly Member[]): ask.Choice[] =>
  members.map(({key, name}) => ({value: key, label: name}))

export const keyed = (members: readonly Member[], keys: readonly string[]): Member[] =>
  members.filter(({key}) => keys.includes(key))

export const describeMembers = (members: readonly Member[]): StepSummary =>
  members.map(({name, post, capacity}) => ({
    label: `inquiry.capacity.${members.length === 1 ? 'alone' : capacity}`,
    value: [name, post].filter(Boolean).join(' '),
  }))

/** The maximum number of names in one field. No real order names more, and each name costs a lookup. */
const most = 15

const linesOf = (typed: string | null | undefined) =>
  [...new Set((typed ?? '').split('\n').map((line) => line.trim()))].filter(Boolean)

const ofRegister = ({officialId, name, post, agency, positionType, positionLevel}: PostHeld) => ({
  officialId,
  name,
  post: [post, agency].filter(Boolean).join(' '),
  positionType,
  positionLevel,
  qualified: /นิติกร/.test(post ?? ''),
})

const unplaced = (name: string, post = '') => ({
  officialId: null,
  name,
  post,
  positionType: null,
  positionLevel: null,
  qualified: false,
})

type Typed = {chair: string | null; members: string | null; secretary: string | null; outside?: string | null}

/**
 * Resolves the entered names to committee members. Existing members (`before`) keep their keys. A rejected name still
 * fills its seat, so that it causes no follow-on errors.
 */
export async function membersTyped(at: At, typed: Typed, refuse: Refuse, before: readonly Member[] = []) {
  const where = {db: at.db, provinceId: at.docket.unitId, day: at.today}
  const members: Member[] = []
  const seats = [
    ['chair', 'chair'],
    ['members', 'member'],
    ['outside', 'member'],
    ['secretary', 'secretary'],
  ] as const
  for (const [name, capacity] of seats) {
    const lines = linesOf(typed[name])
    if (lines.length > most) refuse(name, 'inquiry.problem.tooMany', {most})
    for (const line of lines.slice(0, most)) {
      const person = name === 'outside' ? outsider(line, refuse) : await registered(line, name)
      const isHe = (other: Member) =>
        person.officialId && other.officialId
          ? person.officialId === other.officialId
          : isCalled(person.name, other.name)
      const sat = before.find(isHe)
      if (members.some(isHe)) refuse(name, 'inquiry.problem.twice', {name: person.name})
      else
        members.push({...person, capacity, key: sat?.key ?? newId(), qualified: person.qualified || !!sat?.qualified})
    }
  }
  return members

  async function registered(line: string, name: string) {
    const sat = before.filter((member) => member.officialId !== null && member.name === line)
    const [posts] = sat.length === 1 ? await postsHeldOn(at.db, [sat[0]?.officialId ?? ''], at.today) : []
    const found = posts ?? (await ask.officialMeant(where, line))
    if (!('key' in found)) return ofRegister(found)
    refuse(name, found.key, found.values)
    return unplaced(line)
  }
}

function outsider(line: string, refuse: Refuse) {
  const [name = '', ...post] = line.split(',').map((each) => each.trim())
  if (!name.includes(' ') || post.join('') === '' || name.length > 240)
    refuse('outside', 'inquiry.problem.outsider', {name: name.slice(0, 60)})
  return unplaced(name, post.join(' '))
}

export type Unfit = {member: Member; why: 'accused' | 'named' | 'kin' | 'recused' | 'left'}

/**
 * Finds the members who are ineligible according to today's records, because they are involved in the case or have left
 * the service.
 */
export async function unfitAmong(at: At, members: readonly Member[]): Promise<Unfit[]> {
  const ids = members.flatMap(({officialId}) => officialId ?? [])
  const concerns = await concernsOf(at, at, members.map(asSomebody))
  const posts = await postsHeldOn(at.db, ids, at.today)
  return members.flatMap((member, place) => {
    const left = posts.some(({officialId, status}) => officialId === member.officialId && isGone(status))
    const why = concerns[place] ?? (left ? 'left' : null)
    return why ? {member, why} : []
  })
}

/** Validates that every member named in an appointment order is eligible. */
export const namingProblems = async (at: At, members: readonly Member[]): Promise<Problem[]> =>
  (await unfitAmong(at, members)).map(({member, why}) =>
    problem(fieldOfMember(member), `unfit.${why}`, {name: member.name}),
  )

/**
 * Validates that the members are still eligible when they act, because a conflict may have emerged since their
 * appointment.
 */
export const unfitMemberProblems = async (at: At, members: readonly Member[], field = 'onDay'): Promise<Problem[]> =>
  (await unfitAmong(at, members)).map(({member}) => problem(field, 'cannotSit', {name: member.name}))
