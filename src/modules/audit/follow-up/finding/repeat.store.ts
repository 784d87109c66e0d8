// A repeat finding cites the earlier finding as text, so the citation survives when the earlier audit's file is
// destroyed.
import {type Ability, type Reader, visible} from '#core'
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
