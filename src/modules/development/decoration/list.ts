// The list of a year: who was proposed and how far that is, and what the table says of all others.

import {type Ability, cached, type Reader, type SqlCondition, visible} from '#core'
import type {Message} from '#lib'
import {type Career, careersFor} from '#modules/personnel'
import {buddhistOffset, type Day, yearOf} from '#thai'
import {proposalsUpTo} from './decoration.store.ts'
import {type Family, type Proposal, states} from './decoration.ts'
import {holds, medalFor, orderFor, termsOf, type Verdict} from './reach.ts'

export const views = ['reach', 'not', ...states] as const
export type View = (typeof views)[number]

/** `why` of a proposal under way: what has come to stand against it. */
export type Listed = {
  id: string
  view: View
  career: Career
  family: Family
  decoration: string | null
  why: Message[]
  proposal: Proposal | null
  /** What the table says, if HR chose a class for a pending proposal that the table does not give. */
  overridden?: Verdict | undefined
}

export const thisYear = (today: Day): number => yearOf(today) + buddhistOffset

/** Today's files say nothing of earlier years than the last, whose gazette may still be to come. */
export const isEvaluatedYear = (year: number, today: Day): boolean => Math.abs(year - thisYear(today)) <= 1

/** The day whose posts and units a year's list shows: the day of the ceremony. */
export const referenceDay = (year: number): Day => termsOf(year)?.ceremonyOn ?? `${year - buddhistOffset}-12-31`

/** Returns the reference day once it has passed. Until then a list follows the present files. */
export const pastReferenceDay = (year: number, today: Day): Day | undefined =>
  referenceDay(year) < today ? referenceDay(year) : undefined

export const listedUnitId = ({formerUnitId, unitId}: Career): string => formerUnitId ?? unitId

/** Returns a career without the decorations of later years. */
export const careerUpTo = (career: Career, year: number): Career => ({
  ...career,
  decorations: career.decorations.filter(({on}) => !on || thisYear(on) <= year),
})

/** The file does not know of an earlier year's proposal until its gazette. */
const unlessAwaited = (verdict: Verdict, earlier: Proposal | undefined): Verdict =>
  earlier
    ? {decoration: null, why: [{key: 'decoration.why.awaited', values: {name: earlier.decoration, year: earlier.year}}]}
    : verdict

/** HR's reason overrides the table, but no reason allows a class that was granted in an earlier year. */
function findObjections(
  {state, year, decoration, ground}: Proposal,
  career: Career,
  verdict: Verdict | null,
): Message[] {
  if (state !== 'proposed' && state !== 'sent') return []
  return [
    ...(holds(careerUpTo(career, year - 1), decoration) ? [{key: 'decoration.why.granted'}] : []),
    ...(verdict?.decoration === null && ground === null ? verdict.why : []),
  ]
}

function findOverriddenVerdict({state, decoration, ground}: Proposal, verdict: Verdict | null): Verdict | undefined {
  if ((state !== 'proposed' && state !== 'sent') || ground === null || verdict?.decoration === decoration) return
  // The table has no verdict on the medal until its years of service are full.
  return verdict ?? {decoration: null, why: []}
}

export const listedOfficials = (ability: Ability) => visible(ability, 'export', 'Official', 'official')

/** Row by row, so that a page need not hold the files of a whole province. */
export async function* listOf(
  db: Reader,
  officials: SqlCondition,
  year: number,
  today: Day,
  among?: string[],
): AsyncGenerator<Listed> {
  const [careers, made] = await Promise.all([
    careersFor(db, officials, among, pastReferenceDay(year, today)),
    proposalsUpTo(db, year),
  ])
  const keyed = (some: Proposal[]) => new Map(some.map((each) => [`${each.officialId}-${each.family}`, each]))
  const byKey = keyed(made.filter((each) => each.year === year))
  const awaited = keyed(made.filter((each) => each.year < year))
  const terms = isEvaluatedYear(year, today) ? termsOf(year) : null
  for await (const career of careers)
    for (const family of ['order', 'medal'] as const) {
      const id = `${career.id}-${family}`
      const proposal = byKey.get(id) ?? null
      const ofFile = terms && (family === 'order' ? orderFor : medalFor)(careerUpTo(career, year), terms)
      const verdict = ofFile && unlessAwaited(ofFile, awaited.get(id))
      if (proposal) {
        const why = findObjections(proposal, career, verdict)
        const overridden = terms ? findOverriddenVerdict(proposal, verdict) : undefined
        yield {id, view: proposal.state, career, family, decoration: proposal.decoration, why, proposal, overridden}
      } else if (verdict && career.stands !== 'left')
        yield {id, view: verdict.decoration ? 'reach' : 'not', career, family, ...verdict, proposal}
    }
}

/** `at` is the place in the whole list. */
type Place = {at: number; officialId: string; name: string; family: Family}

/** Who is in each view, by unit. This takes every file, so readers with the same officials share it. */
export const placesOf = cached(async (db, officials: SqlCondition, year: number, today: Day) => {
  const groups = new Map<string, {view: View; unitId: string; listedIn: string; places: Place[]}>()
  let at = 0
  for await (const {view, family, career} of listOf(db, officials, year, today)) {
    const group = groups.getOrInsertComputed(`${view} ${career.unitId} ${listedUnitId(career)}`, () => ({
      view,
      unitId: career.unitId,
      listedIn: listedUnitId(career),
      places: [],
    }))
    group.places.push({at: at++, officialId: career.id, name: career.name, family})
  }
  return [...groups.values()]
})

export const rowsOf = cached((db, officials: SqlCondition, year: number, today: Day, among: string[]) =>
  Array.fromAsync(listOf(db, officials, year, today, among)),
)
