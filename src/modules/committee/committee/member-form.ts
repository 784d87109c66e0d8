// The form of a new member. Its fields depend on how he is named, on his capacity and on the kind of committee.
import {z} from 'zod'
import type {Day} from '#thai'
import {
  choice,
  choices,
  flag,
  optionalText,
  optionalThaiDate,
  problemAt,
  requiredText,
  thaiDate,
  wholeNumber,
  withCrossChecks,
} from '#web/fields'
import type {KindVersion} from './committee-kind.ts'

/** An official in the register, whoever holds a post, or a person from outside given by name. */
export const ways = ['official', 'post', 'person'] as const
export type Way = (typeof ways)[number]

/** Stands among the posts for whoever is governor. */
export const governorPost = 'governor'

export type MemberFormQuery = {way: Way; capacity: string}

/** How the seat is to be filled; null until both the way and the capacity are known. */
export function askedOf(input: Record<string, unknown>, {seats}: Pick<KindVersion, 'seats'>): MemberFormQuery | null {
  const way = ways.find((each) => each === input.way)
  const seat = seats.find(({capacity}) => capacity === input.capacity)
  return way && seat ? {way, capacity: seat.capacity} : null
}

export type NewMember = {
  officialId?: string
  positionId?: string
  name?: string
  post?: string | null
  inspector?: boolean
  accountName?: string | null
  ministry?: string | null
  fields?: string[]
  otherCommittees?: number
  localExecutive?: 'yes' | 'no'
  replacesId: string | null
  letter: string | null
  fromDay: Day
  toDay: Day | null
}

/** Fields that only some capacities have. */
function capacityFields({way, capacity}: MemberFormQuery, {expertFields}: KindVersion) {
  return {
    ...(capacity === 'expert' && expertFields.length > 0
      ? {
          fields: choices(expertFields).refine((chosen) => chosen.length > 0, 'form.required'),
          otherCommittees: wholeNumber(0, 99),
        }
      : {}),
    ...(capacity === 'elected' ? {ministry: way === 'person' ? requiredText(255) : optionalText(255)} : {}),
    ...(capacity === 'local-council' ? {localExecutive: choice(['yes', 'no'])} : {}),
  }
}

const whoFields = {
  official: {officialId: requiredText(26)},
  post: {positionId: requiredText(26)},
  person: {name: requiredText(255), post: optionalText(255), accountName: optionalText(40)},
}

const term = {letter: optionalText(255), fromDay: thaiDate(), toDay: optionalThaiDate()}

const inOrder = ({fromDay, toDay}: {fromDay?: Day; toDay?: Day | null}) =>
  fromDay && toDay && toDay < fromDay ? [problemAt('toDay', 'committee.problem.endsBeforeItBegins')] : []

export const newMember = (params: MemberFormQuery, kind: KindVersion) =>
  withCrossChecks(
    z.object({
      ...whoFields[params.way],
      ...(params.way === 'person' && params.capacity === 'chair' ? {inspector: flag()} : {}),
      ...capacityFields(params, kind),
      replacesId: optionalText(26),
      ...term,
    }),
    inOrder,
  ) as unknown as z.ZodType<NewMember>

export type MemberChange = Omit<NewMember, 'replacesId' | 'officialId' | 'positionId'> & {version: number}

/** A change cannot replace the person. Only the name of somebody from outside can be corrected. */
export const memberChange = (params: MemberFormQuery, kind: KindVersion) =>
  withCrossChecks(
    z.object({
      ...(params.way === 'person' ? whoFields.person : {}),
      ...(params.way === 'person' && params.capacity === 'chair' ? {inspector: flag()} : {}),
      ...capacityFields(params, kind),
      ...term,
      version: z.coerce.number('form.unreadable').int(),
    }),
    inOrder,
  ) as unknown as z.ZodType<MemberChange>
