// Loads referrals, with the dates of their entries, for the compliance rules.
import {type Reader, type RecordBatchSelector, readBatch, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {referralSubject} from './link.ts'

/**
 * Selects the referrals that the rules check. A letter that was abandoned before sending creates no obligation and is
 * excluded.
 */
const selectLinksToEvaluate = (db: Reader) =>
  db
    .selectFrom('link')
    .innerJoin('matter', 'matter.id', 'link.matterId')
    .select(['link.id', 'link.unitId', 'link.letter', 'link.agencyId', 'link.agencyName', 'link.state', 'link.exempt'])
    .select(['link.asked', 'link.reminders', 'link.readyOn', 'link.sentOn', 'link.countsFrom', 'link.reportedOn'])
    .select(['link.lastNewsOn', 'matter.closedOn as matterClosedOn', 'matter.outcome as matterOutcome'])
    .select(({selectFrom}) =>
      selectFrom('signature')
        .select(({fn}) => fn.min('signature.recordedOn').as('day'))
        .whereRef('signature.subjectId', '=', 'link.id')
        .where('signature.subject', '=', referralSubject)
        .where('signature.source', '=', 'entry')
        .where('link.signatureId', 'is', null)
        .as('importedOn'),
    )
    .where('link.hidden', '=', 0)
    .where((where) => where('link.state', '<>', 'ended').or('link.sentOn', 'is not', null))

const datedEntries = (db: Reader) =>
  db
    .selectFrom('linkEntry')
    .select(['id', 'linkId', 'kind', 'onDay', 'dueOn', 'onPaper'])
    .select(({selectFrom}) =>
      selectFrom('issuedPaper')
        .select(({fn}) => fn.min('issuedPaper.issuedOn').as('day'))
        .where('issuedPaper.kind', '=', 'link-reminder')
        .whereRef('issuedPaper.subjectId', '=', 'linkEntry.id')
        .as('firstIssuedOn'),
    )
    .orderBy('id')

export async function loadReferralsForRuleCheck(db: Reader, which: RecordBatchSelector) {
  if ('ids' in which && which.ids.length === 0) return []
  const links = await readBatch(selectLinksToEvaluate(db), 'link.id', which)
  const entries = await readInBatches(pluckIds(links), (ids) => datedEntries(db).where('linkId', 'in', ids))
  const entriesByLink = Map.groupBy(entries, ({linkId}) => linkId)
  return links.map((link) => ({...link, entries: entriesByLink.get(link.id) ?? []}))
}

export type ReferralToEvaluate = Awaited<ReturnType<typeof loadReferralsForRuleCheck>>[number]
