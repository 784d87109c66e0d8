// Sends an engagement's issued documents by email. Each email that the mail server accepts is added to the distribution
// list.
import {can, canSome, type Deps, translator} from '#core'
import {type DispatchSource, listRecipientsByRole, type OutgoingDocument} from '#services/dispatch'
import {findLastEditionNumber, loadIssuedEnclosure} from '#services/documents'
import {agencyAuditsPath} from '../../follow-up/auditee/notice.ts'
import {engagements, findVisibleEngagement} from '../engagement/engagement.store.ts'
import {engagementPath} from '../engagement/engagement.ts'
import {isTeamMember} from '../team/team.store.ts'
import {coveringLetter, findReportSentToAgency} from './covering-letter.paper.ts'
import {documentIssueDate} from './distribution.ts'
import {auditDocumentDistributions, listDistributions} from './report.store.ts'
import {engagementReportApprovalKey} from './report.ts'

const thai = translator('th')

/** Pairs each document type of the distribution list with its name in the document archive. */
const archivedDocuments = [
  ['notice', 'audit-notice'],
  ['draft-report', 'draft-report'],
  ['report', engagementReportApprovalKey],
] as const

/** Returns the covering letter as an enclosure, once the letter has a number and has been archived. */
const numberedLetter = async (deps: Deps, id: string) =>
  (await findReportSentToAgency(deps.db, id)) && (await findLastEditionNumber(deps.db, coveringLetter.name, id)) > 0
    ? [await loadIssuedEnclosure(deps, coveringLetter.name, id)]
    : []

export const auditDocumentEmailSource: DispatchSource = {
  async papers(deps, {ability, actor}, id) {
    const {db, clock} = deps
    const row = canSome(ability, 'work', 'Engagement') ? await findVisibleEngagement(db, ability, id) : undefined
    if (!row || row.state === 'cancelled' || !can(ability, 'work', 'Engagement', row)) return []
    if (!can(ability, 'lead', 'Engagement', row) && !(await isTeamMember(db, id, actor.officialId, clock.today())))
      return []
    const issued = archivedDocuments.filter(([name]) => documentIssueDate(row, name) !== null)
    const documents = issued.map(async ([name, kind]): Promise<OutgoingDocument> => {
      const label = thai(`distribution.paper.${name}`)
      return {
        name,
        label,
        edition: await findLastEditionNumber(db, kind, id),
        unitId: row.unitId,
        back: engagementPath(id),
        recipients: () => listRecipientsByRole(deps, ['unit-head', 'head-of-office', 'auditee-contact'], row.agencyId),
        contentFor: async () => ({
          subject: `${label} ${row.agencyName}`,
          enclosures: [
            ...(name === 'report' ? await numberedLetter(deps, id) : []),
            await loadIssuedEnclosure(deps, kind, id, {withSeal: name === 'report'}),
          ],
          href: agencyAuditsPath,
        }),
      }
    })
    return (await Promise.all(documents)).filter(({edition}) => edition > 0)
  },

  lock: (tx, id) => engagements.locked(tx, id, null),

  async taken(tx, {id, paper, recipients, on: sentOn}) {
    const engagement = await engagements.locked(tx, id, null)
    const letter = (await listDistributions(tx.db, id)).find((row) => row.paper === paper)?.letter ?? '-'
    const channel = 'e-mail'
    await auditDocumentDistributions.insertAll(
      tx,
      recipients.map((recipient) => ({engagementId: id, paper, recipient, letter, sentOn, way: channel})),
    )
    engagements.tell(tx, engagement, 'distributed', {
      after: {issuedPaper: paper, recipients, sentOn, sendingWay: channel, letter},
    })
  },
}
