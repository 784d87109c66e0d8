// Builds a year's decorations list: the status of each nomination, and the eligibility of all other officials.

import {type Ability, cached, type Reader, type SqlCondition, visible} from '#core'
import type {Message} from '#lib'
import {type Career, streamCareers} from '#modules/personnel'
import {buddhistEraYearOffset, type Day, yearOf} from '#thai'
import {listYearAndPendingNominations} from './decoration.store.ts'
import {type DecorationCategory, type DecorationProposal, decorationProposalStates} from './decoration.ts'
import {
  checkMedalEligibility,
  checkRoyalOrderEligibility,
  type DecorationEligibility,
  dependsOnPayHistory,
  findDecorationCriteria,
  hasDecorationOrHigher,
} from './eligibility.ts'

export const decorationListViewNames = ['reach', 'not', ...decorationProposalStates] as const
export type DecorationListViewName = (typeof decorationListViewNames)[number]

/**
 * A row of the decorations list. `why` holds the eligibility reasons or, for a pending nomination, the objections that
 * have arisen since.
 */
export type DecorationListRow = {
  id: string
  view: DecorationListViewName
  career: Career
  family: DecorationCategory
  decoration: string | null
  why: Message[]
  proposal: DecorationProposal | null
  /**
   * The royal decoration for which the eligibility rules qualify this official. Set only if HR chose a different class
   * of decoration in a nomination that is still pending.
   */
  overridden?: DecorationEligibility | undefined
}

export const toBuddhistCalendarYear = (today: Day): number => yearOf(today) + buddhistEraYearOffset

/**
 * Whether eligibility is calculated for a year: only last year, whose announcement may be pending, this year and next
 * year. Current personnel files cannot show eligibility in earlier years.
 */
export const canCalculateEligibilityForYear = (year: number, today: Day): boolean =>
  Math.abs(year - toBuddhistCalendarYear(today)) <= 1

/** Returns the year's ceremony date. The decorations list shows positions and units as of that date. */
export const decorationReferenceDate = (year: number): Day =>
  findDecorationCriteria(year)?.ceremonyOn ?? `${year - buddhistEraYearOffset}-12-31`

/**
 * Returns the date of the year's royal decoration ceremony if it has passed, and otherwise undefined. Before the
 * ceremony, the decorations list uses current personnel data.
 */
export const findCeremonyDateIfPast = (year: number, today: Day): Day | undefined =>
  decorationReferenceDate(year) < today ? decorationReferenceDate(year) : undefined

export const getUnitIdForDecorationList = ({formerUnitId, unitId}: Career): string => formerUnitId ?? unitId

/** Returns a career without the decorations of later years. */
export const omitDecorationsAfterYear = (career: Career, year: number): Career => ({
  ...career,
  decorations: career.decorations.filter(({on}) => !on || toBuddhistCalendarYear(on) <= year),
})

/**
 * Makes an official ineligible for a decoration while their nomination from an earlier year is pending. The personnel
 * file alone would miss this, because it lists a decoration only once it is announced.
 */
const blockIfPending = (
  verdict: DecorationEligibility,
  earlier: DecorationProposal | undefined,
): DecorationEligibility =>
  earlier
    ? {decoration: null, why: [{key: 'decoration.why.awaited', values: {name: earlier.decoration, year: earlier.year}}]}
    : verdict

/**
 * Lists the reasons why an official should not get the decoration for which they are nominated. Failing the eligibility
 * table is no objection if HR recorded a justification. Having received that decoration class in an earlier year is
 * always an objection.
 */
function findObjections(
  {state, year, decoration, ground}: DecorationProposal,
  career: Career,
  verdict: DecorationEligibility | null,
): Message[] {
  if (state !== 'proposed' && state !== 'sent') return []
  return [
    ...(hasDecorationOrHigher(omitDecorationsAfterYear(career, year - 1), decoration)
      ? [{key: 'decoration.why.granted'}]
      : []),
    ...(verdict?.decoration === null && ground === null ? verdict.why : []),
  ]
}

function findOverriddenVerdict(
  {state, decoration, ground}: DecorationProposal,
  verdict: DecorationEligibility | null,
): DecorationEligibility | undefined {
  if ((state !== 'proposed' && state !== 'sent') || ground === null || verdict?.decoration === decoration) return
  // For the long-service medal, `verdict` is null until the official has served the required years. Treat that as not
  // eligible.
  return verdict ?? {decoration: null, why: []}
}

export const decorationOfficialsFilter = (ability: Ability) => visible(ability, 'export', 'Official', 'official')

/**
 * Yields the rows of a year's decorations list one by one, to avoid holding a whole province's personnel files in
 * memory.
 */
export async function* streamDecorationRows(
  db: Reader,
  officials: SqlCondition,
  year: number,
  today: Day,
  among?: string[],
): AsyncGenerator<DecorationListRow> {
  const made = await listYearAndPendingNominations(db, year)
  const terms = canCalculateEligibilityForYear(year, today) ? findDecorationCriteria(year) : null
  const careers = await streamCareers(db, officials, among, findCeremonyDateIfPast(year, today), {
    // A former official is listed only with a nomination of this year.
    formerIds: new Set(made.filter((each) => each.year === year).map(({officialId}) => officialId)),
    needsPayHistory: (career) => terms !== null && dependsOnPayHistory(omitDecorationsAfterYear(career, year), terms),
  })
  const keyed = (some: DecorationProposal[]) => new Map(some.map((each) => [`${each.officialId}-${each.family}`, each]))
  const byKey = keyed(made.filter((each) => each.year === year))
  const awaited = keyed(made.filter((each) => each.year < year))
  for await (const career of careers)
    for (const family of ['order', 'medal'] as const) {
      const id = `${career.id}-${family}`
      const proposal = byKey.get(id) ?? null
      const ofFile =
        terms &&
        (family === 'order' ? checkRoyalOrderEligibility : checkMedalEligibility)(
          omitDecorationsAfterYear(career, year),
          terms,
        )
      const verdict = ofFile && blockIfPending(ofFile, awaited.get(id))
      if (proposal) {
        const why = findObjections(proposal, career, verdict)
        const overridden = terms ? findOverriddenVerdict(proposal, verdict) : undefined
        yield {id, view: proposal.state, career, family, decoration: proposal.decoration, why, proposal, overridden}
      } else if (verdict && career.stands !== 'left')
        yield {id, view: verdict.decoration ? 'reach' : 'not', career, family, ...verdict, proposal}
    }
}

/** An index entry for one row. `at` is the row's position in the full list. */
type RowIndexEntry = {at: number; officialId: string; name: string; family: DecorationCategory}

/**
 * Builds an index of the decorations list, grouped by view and unit. It reads every personnel file, so it is cached for
 * users who see the same officials.
 */
export const loadDecorationListIndex = cached(async (db, officials: SqlCondition, year: number, today: Day) => {
  const groups = new Map<
    string,
    {view: DecorationListViewName; unitId: string; listedIn: string; places: RowIndexEntry[]}
  >()
  let at = 0
  for await (const {view, family, career} of streamDecorationRows(db, officials, year, today)) {
    const group = groups.getOrInsertComputed(`${view} ${career.unitId} ${getUnitIdForDecorationList(career)}`, () => ({
      view,
      unitId: career.unitId,
      listedIn: getUnitIdForDecorationList(career),
      places: [],
    }))
    group.places.push({at: at++, officialId: career.id, name: career.name, family})
  }
  return [...groups.values()]
})

export const loadDecorationRows = cached((db, officials: SqlCondition, year: number, today: Day, among: string[]) =>
  Array.fromAsync(streamDecorationRows(db, officials, year, today, among)),
)
