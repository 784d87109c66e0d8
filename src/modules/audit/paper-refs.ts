// Lists a record's approval requests for its page, and builds the form that submits the record for approval.

import type {Reader, Translate} from '#core'
import {
  type ApprovalKind,
  buildSubmitForApprovalForm,
  type DecisionTable,
  decisionPath,
  listRecordDecisions,
} from '#services/approvals'
import {buildDraftLinksNotice} from '#services/documents'

export type ApprovalRequestSummary = {
  href: string
  title: string
  state: DecisionTable['state']
  proposedOn: string
  closedOn: string | null
}

export async function listApprovalRequestSummaries(
  db: Reader,
  subject: string,
  id: string,
): Promise<ApprovalRequestSummary[]> {
  const rows = await listRecordDecisions(db, subject, id)
  return rows.map((row) => ({
    href: decisionPath(row.id),
    title: row.title,
    state: row.state,
    proposedOn: row.proposedOn,
    closedOn: row.closedOn,
  }))
}

/** Builds a notice, with a link to the reason, if a draft's latest approval request was returned. */
export function buildReturnedDraftNotice([latest]: ApprovalRequestSummary[], isDraft: boolean, t: Translate) {
  if (!isDraft || latest?.state !== 'returned') return null
  return {
    tone: 'attention',
    title: t('audit.returned.title', {day: latest.closedOn ?? latest.proposedOn}),
    text: null,
    items: [{text: t('audit.returned.why'), href: latest.href}],
  }
}

/**
 * Builds the shared options of a form that submits one of the audit unit's documents for approval. `nameOf` supplies
 * the document's name for the title.
 * @param documentName the document's name in the wording editor
 * @param hasDraft whether the record has a draft whose wording can be edited
 */
export const buildAuditApprovalRequestForm = <R extends {id: string}>(
  {routes, href, printed}: ApprovalKind,
  documentName: string,
  nameOf: (record: R, t: Translate) => string,
  hasDraft: (record: R) => boolean = () => true,
) => ({
  ...buildSubmitForApprovalForm(routes, 'audit.propose', {help: 'audit.propose.noteHelp'}),
  page: (record: R, t: Translate) => ({
    title: t('audit.propose.title', {name: nameOf(record, t)}),
    lead: t('audit.propose.lead'),
    verb: t('audit.propose.submit'),
    callout: hasDraft(record)
      ? buildDraftLinksNotice(
          t,
          documentName,
          record.id,
          printed?.name === documentName ? `${href(record.id)}/print` : undefined,
        )
      : null,
  }),
})
