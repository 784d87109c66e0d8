// A repeat finding cites the earlier finding as text, so the citation survives when the earlier audit's file is
// destroyed.
import {type Ability, cached, type Reader, visible} from '#core'
import type {Problem} from '#lib'
import {buildFieldError} from '#web/fields'

type RepeatFinding = {engagementId: string | null; agencyId: string; repeatOf?: string | null | undefined}

/**
 * Lists the earlier findings that a finding can cite: those issued to the same agency outside this engagement, latest
 * first. The current citation is always included.
 */
async function repeatOptions(db: Reader, ability: Ability, {engagementId, agencyId, repeatOf}: RepeatFinding) {
  const rows = await db
    .selectFrom('finding')
    .leftJoin('engagement', 'engagement.id', 'finding.engagementId')
    .select(['finding.engagementId', 'finding.number', 'finding.title', 'finding.sourceLetter'])
    .select(['engagement.number as audit', 'engagement.fiscalYear'])
    .where('finding.agencyId', '=', agencyId)
    .where('finding.state', 'not in', ['draft', 'withdrawn'])
    .where(visible(ability, 'inspect', 'Finding', 'finding'))
    .orderBy('finding.issuedOn', 'desc')
    .orderBy('finding.number')
    .execute()
  const options = rows
    .filter((row) => row.engagementId !== engagementId)
    .map(({number, title, sourceLetter, audit, fiscalYear}) => {
      const byLetter = sourceLetter ? `${title} (หนังสือที่ ${sourceLetter})` : title
      const byNumber = `ข้อตรวจพบที่ ${number} ของงานที่ ${audit}/${fiscalYear}`
      return audit === null ? {value: byLetter, label: byLetter} : {value: byNumber, label: `${title} (${byNumber})`}
    })
  return repeatOf && !options.some(({value}) => value === repeatOf)
    ? [...options, {value: repeatOf, label: repeatOf}]
    : options
}

export async function repeatFindingWidget(db: Reader, ability: Ability, finding: RepeatFinding) {
  const options = await repeatOptions(db, ability, finding)
  return options.length > 0 ? {options} : null
}

/** Validates the chosen citation of an earlier finding. The citation already stored in `finding` is always accepted. */
export async function validateEarlierFindingReference(
  {db, ability}: {db: Reader; ability: Ability},
  finding: RepeatFinding,
  chosen: RepeatFinding['repeatOf'],
): Promise<Problem[]> {
  if (!chosen || (await repeatOptions(db, ability, finding)).some(({value}) => value === chosen)) return []
  return [buildFieldError('repeatOf', 'finding.problem.repeatOf')]
}

/** `cited` findings name an earlier one. A `sameTitle` finding names none, but has the title of one. */
export const repeatKinds = ['cited', 'sameTitle', 'no'] as const
export type FindingRepeat = {repeat: (typeof repeatKinds)[number]; repeatOf: string | null}

/**
 * Finds out for each issued finding whether it repeats an earlier one. An earlier finding is one that was issued to the
 * same agency on an earlier date, outside the finding's own engagement.
 */
export const loadFindingRepeats = cached(async (db: Reader): Promise<ReadonlyMap<string, FindingRepeat>> => {
  const rows = await db
    .selectFrom('finding')
    .select(['id', 'agencyId', 'engagementId', 'title', 'issuedOn', 'repeatOf'])
    .where('state', 'not in', ['draft', 'withdrawn'])
    .execute()
  const repeats = new Map<string, FindingRepeat>()
  for (const alike of Map.groupBy(rows, ({agencyId, title}) => agencyId + title.replace(/\s/g, '')).values())
    for (const {id, engagementId, issuedOn, repeatOf} of alike) {
      const hasEarlier = alike.some(
        (other) =>
          (other.issuedOn ?? '') < (issuedOn ?? '') && (engagementId === null || other.engagementId !== engagementId),
      )
      repeats.set(id, {repeat: repeatOf ? 'cited' : hasEarlier ? 'sameTitle' : 'no', repeatOf})
    }
  return repeats
})
