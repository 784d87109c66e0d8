// Sends an engagement's issued documents by email. Each email that the mail server accepts is added to the distribution
// list.

import {can, canSome, type Deps, type Reader, translator} from '#core'
import {type DispatchSource, listRecipientsByRole, type OutgoingDocument} from '#services/dispatch'
import {findLastEditionNumber, loadIssuedEnclosure} from '#services/documents'
import {agencyAuditsPath} from '../../follow-up/auditee/notice.ts'
import {listAuditedAgencies} from '../agency/engagement-agency.store.ts'
import {type EngagementRow, engagements, findVisibleEngagement} from '../engagement/engagement.store.ts'
import {engagementPath} from '../engagement/engagement.ts'
import {isTeamMember} from '../team/team.store.ts'
import {
  type AgencyLetter,
  isArchivedForOneAgency,
  listDraftLetters,
  listResultLetters,
  mayDraftLetterShowOthers,
} from './agency-letter.ts'
import {coveringLetter, findReportSentToAgency} from './covering-letter.paper.ts'
import {documentIssueDate, type IssuedDocumentKind} from './distribution.ts'
import {auditDocumentDistributions, listDistributions} from './report.store.ts'
import {engagementReportApprovalKey} from './report.ts'

const thai = translator('th')
const maxLabelLength = 255

/** A document that can be emailed. `paper` is its type in the distribution list, and `kind` its name in the archive. */
type MailedDocument = Pick<OutgoingDocument, 'over' | 'help'> & {
  paper: IssuedDocumentKind
  kind: string
  /** The agency whose people may receive the document, or null if it is for no agency. */
  agency: Pick<AgencyLetter, 'agencyId' | 'agencyName'> | null
  /** Identifies the letter if a report has several of the same type, such as one for each agency. */
  letterId?: string
}

async function listMailedDocuments(db: Reader, row: EngagementRow): Promise<MailedDocument[]> {
  const drafts = await listDraftLetters(db, row)
  const results = await listResultLetters(db, row)
  const isShared = results.some((letter) => letter.isShared)
  const sentLetters = async (letters: AgencyLetter[], paper: IssuedDocumentKind, kind: string) =>
    Array.fromAsync(
      letters.filter(({entry}) => entry),
      async (agency) => ({
        paper,
        kind,
        agency,
        letterId: agency.id,
        over: !(await isArchivedForOneAgency(db, kind, agency.id)),
      }),
    )
  const documents: MailedDocument[] = [
    ...(await listAuditedAgencies(db, row.id))
      .filter(({notifiedOn}) => notifiedOn)
      .map((agency) => ({
        paper: 'notice' as const,
        kind: 'audit-notice',
        agency,
        ...(agency.id !== row.id && {letterId: agency.id}),
      })),
    {paper: 'draft-report', kind: 'draft-report', agency: row, over: await mayDraftLetterShowOthers(db, row)},
    ...(await sentLetters(drafts.slice(1), 'draft-report', 'draft-report')),
    {
      paper: 'report',
      kind: engagementReportApprovalKey,
      ...(isShared ? {agency: null, help: 'agencyLetter.wholeReport'} : {agency: row}),
    },
    ...(await sentLetters(isShared ? results : [], 'report', coveringLetter.name)),
  ]
  return documents.filter(({paper}) => documentIssueDate(row, paper) !== null)
}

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
    const documents = (await listMailedDocuments(db, row)).map(
      async ({paper, kind, agency, letterId, ...flags}): Promise<OutgoingDocument> => {
        const title = thai(`distribution.paper.${paper}`)
        const subject = `${title} ${(agency ?? row).agencyName}`
        const isReport = kind === engagementReportApprovalKey
        return {
          ...flags,
          name: letterId ? `${paper}_${letterId}` : paper,
          label: letterId ? subject.slice(0, maxLabelLength).trim() : title,
          edition: await findLastEditionNumber(db, kind, letterId ?? id),
          unitId: row.unitId,
          back: engagementPath(id),
          recipients: async () =>
            agency
              ? listRecipientsByRole(deps, ['unit-head', 'head-of-office', 'auditee-contact'], agency.agencyId)
              : [],
          contentFor: async () => ({
            subject,
            enclosures: [
              ...(isReport && agency ? await numberedLetter(deps, id) : []),
              await loadIssuedEnclosure(deps, kind, letterId ?? id, {withSeal: isReport}),
            ],
            href: agencyAuditsPath,
          }),
        }
      },
    )
    return (await Promise.all(documents)).filter(({edition}) => edition > 0)
  },

  lock: (tx, id) => engagements.locked(tx, id, null),

  async taken(tx, {id, paper: name, recipients, on: sentOn}) {
    const [paper = name, about = id] = name.split('_')
    const letterId = about === id ? null : about
    const engagement = await engagements.locked(tx, id, null)
    const letter =
      (await listDistributions(tx.db, id)).find((row) => row.paper === paper && row.letterId === letterId)?.letter ??
      '-'
    const channel = 'e-mail'
    await auditDocumentDistributions.insertAll(
      tx,
      recipients.map((recipient) => ({engagementId: id, paper, recipient, letter, sentOn, way: channel, letterId})),
    )
    engagements.tell(tx, engagement, 'distributed', {
      after: {issuedPaper: paper, recipients, sentOn, sendingWay: channel, letter},
    })
  },
}
