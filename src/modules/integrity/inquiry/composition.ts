// Asks for the membership of an inquiry committee, and validates it.
import type {Problem} from '#lib'
import {levelsByPositionType, loadOfficialPositionsOnDate} from '#modules/personnel'
import {isSameFullName} from '#thai'
import type {InquiryMember} from '../docket/details.ts'
import type {StepSummary} from '../docket/dossier.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {civilServant} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import type {DocketStepContext, FieldErrorCallback} from '../step/step.ts'
import {
  buildInquiryProblem,
  getMemberFieldName,
  inquiryFieldLabels,
  resolveEnteredMembers,
  validateAppointees,
} from './appointees.ts'
import {findCommitteeCompositionFaults, type InquiryCompositionFault} from './members.ts'

type PositionRank = Pick<InquiryMember, 'positionType' | 'positionLevel'>

const getLevelIndex = ({positionType, positionLevel}: PositionRank): number =>
  (levelsByPositionType as Record<string, readonly string[]>)[positionType ?? '']?.indexOf(positionLevel ?? '') ?? -1

/**
 * Returns true if the chair's position level is lower than that of the accused. Returns null if a person must compare
 * the two, because the Act ranks levels only within one position type (s.46).
 */
export function isChairRankedBelowAccused(chair: PositionRank, accused: PositionRank): boolean | null {
  const own = getLevelIndex(chair)
  const other = getLevelIndex(accused)
  return chair.positionType === accused.positionType && own >= 0 && other >= 0 ? own < other : null
}

/**
 * Builds the form fields that name the inquiry committee's chair, members and secretary. Each field accepts an empty
 * value, so that a missing person is reported together with all other errors in the committee's membership.
 */
export function buildCompositionQuestions(
  {fromPaper}: DocketStepContext,
  joint: boolean,
  before: readonly InquiryMember[] = [],
) {
  const first = (name: string) =>
    before
      .filter((member) => getMemberFieldName(member) === name)
      .map((member) => (name === 'outside' ? `${member.name}, ${member.post}` : member.name))
      .join('\n')
  const seat = (name: string, optional = false) => ({...inquiryFieldLabels(name), first: first(name), optional})
  return {
    chair: ask.optionalText(240, seat('chair')),
    rankConfirmed: ask.checkboxQuestion(inquiryFieldLabels('rankConfirmed')),
    members: ask.optionalTextareaQuestion(4000, {...seat('members', joint), rows: 3}),
    ...(joint && {outside: ask.optionalTextareaQuestion(4000, {...seat('outside', true), rows: 2})}),
    secretary: ask.optionalText(240, seat('secretary')),
    qualified: ask.optionalText(240, {
      ...inquiryFieldLabels('qualified'),
      ...(!fromPaper && {neededWhen: 'inquiry.field.qualifiedNeeded'}),
    }),
    qualification: ask.optionalSingleChoice(
      ask.translatedChoices('inquiry.qualification', ['degree', 'training', 'experience']),
      {
        label: 'inquiry.field.qualification',
      },
    ),
    ...(fromPaper && {
      noneQualified: ask.checkboxQuestion({label: 'inquiry.field.noneQualified'}),
      asSigned: ask.checkboxQuestion(inquiryFieldLabels('asSigned')),
    }),
  }
}

type CompositionInput = Parameters<typeof resolveEnteredMembers>[1] & {
  rankConfirmed: boolean
  asSigned?: boolean | undefined
  noneQualified?: boolean | undefined
  qualified: string | null
  qualification: string | null
}

async function isChairBelow(
  at: DocketStepContext,
  members: readonly InquiryMember[],
  accused: readonly AccusedTable[],
): Promise<boolean> {
  const chair = members.find(({capacity}) => capacity === 'chair')
  const posts = await loadOfficialPositionsOnDate(
    at.db,
    accused.flatMap(({officialId}) => officialId ?? []),
    at.today,
  )
  return accused.some(
    (who) => chair && isChairRankedBelowAccused(chair, posts.find((post) => post.officialId === who.officialId) ?? who),
  )
}

export async function parseComposition(
  at: DocketStepContext,
  input: CompositionInput,
  refuse: FieldErrorCallback,
  accused: readonly AccusedTable[],
  before: readonly InquiryMember[] = [],
) {
  const members = await resolveEnteredMembers(at, input, refuse, before)
  const {qualified, qualification, rankConfirmed, noneQualified, asSigned = false} = input
  const matchingMembers = members.filter(
    ({name}) => qualified !== null && isSameFullName(name, qualified.replace(/\s*\(.*\)$/, '')),
  )
  if (qualified !== null && matchingMembers.length === 0)
    refuse('qualified', 'inquiry.problem.notAMember', {name: qualified})
  if (qualified !== null && qualification === null) refuse('qualification', 'inquiry.problem.noQualification')
  return {
    members: members.map((member) => (member === matchingMembers[0] ? {...member, qualified: true} : member)),
    chairBelowAccused: asSigned && (await isChairBelow(at, members, accused)),
    rankConfirmed,
    ...(asSigned && {asSigned}),
    ...(noneQualified && {noneQualified}),
  }
}

/** Selects the answers that the officer attested, such as rank and qualification, to be shown in the step's summary. */
export const selectAttestedAnswers = (answers: StepSummary): StepSummary =>
  answers.filter(({label}) => /\.(rankConfirmed|qualified|qualification|noneQualified|asSigned)$/.test(label))

const fieldOfFault: Record<InquiryCompositionFault, string> = {
  'too-few': 'members',
  'no-chair': 'chair',
  'no-secretary': 'secretary',
  'none-qualified': 'qualified',
  'chair-below': 'chair',
}

type Composition = {
  members: InquiryMember[]
  rankConfirmed?: boolean
  asSigned?: true
  fewest: number
  accused: readonly AccusedTable[]
}

/**
 * Validates the membership of an inquiry committee, because a wrongly composed committee voids the whole inquiry. Uses
 * today's positions, which may have changed since the order was drafted. `sittingChair` is a chair who is already
 * appointed, and whose rank is not compared with the accused's again.
 */
export async function validateComposition(
  at: DocketStepContext,
  order: Composition,
  sittingChair?: InquiryMember,
): Promise<Problem[]> {
  const {members, rankConfirmed, asSigned, fewest, accused} = order
  const ids = [...members, ...accused].flatMap(({officialId}) => officialId ?? [])
  const posts = await loadOfficialPositionsOnDate(at.db, ids, at.today)
  const today = (person: {officialId: string | null}) => posts.find(({officialId}) => officialId === person.officialId)
  const problems = await validateAppointees(at, members)
  for (const member of members) {
    const {personnelType = civilServant, status} = today(member) ?? {}
    const {name} = member
    if (personnelType !== civilServant)
      problems.push(buildInquiryProblem(getMemberFieldName(member), 'noCivilServant', {name}))
    if (status === 'พักราชการ') problems.push(buildInquiryProblem(getMemberFieldName(member), 'suspended', {name}))
  }
  const chair = members.find(({capacity, key}) => capacity === 'chair' && key !== sittingChair?.key)
  const own = chair && today(chair)
  for (const who of own ? accused : []) {
    const other = today(who) ?? who
    const below = isChairRankedBelowAccused(own ?? other, other)
    const values = {chair: own?.post ?? '-', name: who.name, post: other.post ?? '-'}
    if (below && !asSigned) problems.push(buildInquiryProblem('chair', 'chairBelow', values))
    if (below === null && !rankConfirmed) problems.push(buildInquiryProblem('rankConfirmed', 'notComparable', values))
  }
  // An order on paper need not state the members' expertise. The compliance rule reports a stated 'none'.
  const faults = findCommitteeCompositionFaults(members, fewest, false).filter(
    (fault) => !(asSigned && fault === 'too-few') && !((asSigned || at.fromPaper) && fault === 'none-qualified'),
  )
  return [...problems, ...faults.map((fault) => buildInquiryProblem(fieldOfFault[fault], `fault.${fault}`, {fewest}))]
}
