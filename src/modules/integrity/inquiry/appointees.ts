// Parses the members' names that are entered for an appointment order, and checks that each member is eligible.

import {newId, type Problem} from '#lib'
import {isDepartedStatus, loadOfficialPositionsOnDate, type OfficialPositionSummary} from '#modules/personnel'
import {isSameFullName} from '#thai'
import type {InquiryMember} from '../docket/details.ts'
import type {StepSummary} from '../docket/dossier.ts'
import {loadDocketExclusionReasons} from '../docket/guard.ts'
import type {PersonReference} from '../docket/tables.ts'
import * as ask from '../step/ask.ts'
import type {DocketStepContext, FieldErrorCallback} from '../step/step.ts'

export const inquiryFieldLabels = (name: string) => ({label: `inquiry.field.${name}`, help: `inquiry.help.${name}`})

export const buildInquiryProblem = (field: string, key: string, values?: Record<string, string | number>): Problem => ({
  field,
  message: {key: `inquiry.problem.${key}`, ...(values && {values})},
})

export const getMemberFieldName = ({capacity, officialId}: InquiryMember): string =>
  capacity !== 'member' ? capacity : officialId === null ? 'outside' : 'members'

export const inquiryMemberToPersonReference = ({officialId, name}: InquiryMember): PersonReference => ({
  officialId,
  accountId: null,
  name,
})

export const buildInquiryMemberChoices = (members: readonly InquiryMember[]): ask.QuestionChoice[] =>
  members.map(({key, name}) => ({value: key, label: name}))

export const selectMembersByKeys = (members: readonly InquiryMember[], keys: readonly string[]): InquiryMember[] =>
  members.filter(({key}) => keys.includes(key))

export const describeMembers = (members: readonly InquiryMember[]): StepSummary =>
  members.map(({name, post, capacity}) => ({
    label: `inquiry.capacity.${members.length === 1 ? 'alone' : capacity}`,
    value: [name, post].filter(Boolean).join(' '),
  }))

/** The maximum number of names in one field. No real order names more, and each name costs a lookup. */
const maxNames = 15

const splitUniqueLines = (input: string | null | undefined) =>
  [...new Set((input ?? '').split('\n').map((line) => line.trim()))].filter(Boolean)

const buildRegisteredMember = ({
  officialId,
  name,
  post,
  agency,
  positionType,
  positionLevel,
}: OfficialPositionSummary) => ({
  officialId,
  name,
  post: [post, agency].filter(Boolean).join(' '),
  positionType,
  positionLevel,
  qualified: /นิติกร/.test(post ?? ''),
})

const buildUnregisteredMember = (name: string, post = '') => ({
  officialId: null,
  name,
  post,
  positionType: null,
  positionLevel: null,
  qualified: false,
})

type MemberNamesInput = {
  chair: string | null
  members: string | null
  secretary: string | null
  outside?: string | null
}

/**
 * Resolves the entered names to committee members. Existing members (`before`) keep their keys. An invalid name is
 * reported but still counted as a member, so that the user does not also get an error about a missing member.
 */
export async function resolveEnteredMembers(
  at: DocketStepContext,
  input: MemberNamesInput,
  refuse: FieldErrorCallback,
  before: readonly InquiryMember[] = [],
) {
  const where = {db: at.db, provinceId: at.docket.unitId, day: at.today}
  const members: InquiryMember[] = []
  const seats = [
    ['chair', 'chair'],
    ['members', 'member'],
    ['outside', 'member'],
    ['secretary', 'secretary'],
  ] as const
  for (const [name, capacity] of seats) {
    const lines = splitUniqueLines(input[name])
    if (lines.length > maxNames) refuse(name, 'inquiry.problem.tooMany', {most: maxNames})
    for (const line of lines.slice(0, maxNames)) {
      const person = name === 'outside' ? parseExternalMember(line, refuse) : await registered(line, name)
      const isSameMember = (other: InquiryMember) =>
        person.officialId && other.officialId
          ? person.officialId === other.officialId
          : isSameFullName(person.name, other.name)
      const sat = before.find(isSameMember)
      if (members.some(isSameMember)) refuse(name, 'inquiry.problem.twice', {name: person.name})
      else
        members.push({...person, capacity, key: sat?.key ?? newId(), qualified: person.qualified || !!sat?.qualified})
    }
  }
  return members

  async function registered(line: string, name: string) {
    const sat = before.filter((member) => member.officialId !== null && member.name === line)
    const [posts] =
      sat.length === 1 ? await loadOfficialPositionsOnDate(at.db, [sat[0]?.officialId ?? ''], at.today) : []
    const found = posts ?? (await ask.resolveOfficialByName(where, line))
    if (!('key' in found)) return buildRegisteredMember(found)
    refuse(name, found.key, found.values)
    return buildUnregisteredMember(line)
  }
}

function parseExternalMember(line: string, refuse: FieldErrorCallback) {
  const [name = '', ...post] = line.split(',').map((each) => each.trim())
  if (!name.includes(' ') || post.join('') === '' || name.length > 240)
    refuse('outside', 'inquiry.problem.outsider', {name: name.slice(0, 60)})
  return buildUnregisteredMember(name, post.join(' '))
}

export type IneligibleMember = {member: InquiryMember; why: 'accused' | 'named' | 'kin' | 'recused' | 'left'}

/**
 * Finds the members who are ineligible according to today's records, because they are involved in the case or have left
 * the service.
 */
export async function findIneligibleMembers(
  at: DocketStepContext,
  members: readonly InquiryMember[],
): Promise<IneligibleMember[]> {
  const ids = members.flatMap(({officialId}) => officialId ?? [])
  const concerns = await loadDocketExclusionReasons(at, at, members.map(inquiryMemberToPersonReference))
  const posts = await loadOfficialPositionsOnDate(at.db, ids, at.today)
  return members.flatMap((member, place) => {
    const left = posts.some(({officialId, status}) => officialId === member.officialId && isDepartedStatus(status))
    const why = concerns[place] ?? (left ? 'left' : null)
    return why ? {member, why} : []
  })
}

/** Validates that every member named in an appointment order is eligible. */
export const validateAppointees = async (
  at: DocketStepContext,
  members: readonly InquiryMember[],
): Promise<Problem[]> =>
  (await findIneligibleMembers(at, members)).map(({member, why}) =>
    buildInquiryProblem(getMemberFieldName(member), `unfit.${why}`, {name: member.name}),
  )

/**
 * Validates that the members are still eligible when they act, because a conflict may have emerged since their
 * appointment.
 */
export const validateMembersStillEligible = async (
  at: DocketStepContext,
  members: readonly InquiryMember[],
  field = 'onDay',
): Promise<Problem[]> =>
  (await findIneligibleMembers(at, members)).map(({member}) =>
    buildInquiryProblem(field, 'cannotSit', {name: member.name}),
  )
