// The decisions on one record, for its page, and the form that sends it up.

import type {Reader, Translate} from '#core'
import {type ApprovalKind, type DecisionTable, decisionPath, decisionsOf, proposalFor} from '#services/approvals'
import {draftCallout} from '#services/documents'

export type ApprovalRef = {
  href: string
  title: string
  state: DecisionTable['state']
  proposedOn: string
  closedOn: string | null
}

export async function approvalRefs(db: Reader, subject: string, id: string): Promise<ApprovalRef[]> {
  const rows = await decisionsOf(db, subject, id)
  return rows.map((row) => ({
    href: decisionPath(row.id),
    title: row.title,
    state: row.state,
    proposedOn: row.proposedOn,
    closedOn: row.closedOn,
  }))
}

/** A notice that the latest paper of a draft was sent back, with a link to the reason. */
export function returnedNotice([latest]: ApprovalRef[], isDraft: boolean, t: Translate) {
  if (!isDraft || latest?.state !== 'returned') return null
  return {
    tone: 'attention',
    title: t('audit.returned.title', {day: latest.closedOn ?? latest.proposedOn}),
    text: null,
    items: [{text: t('audit.returned.why'), href: latest.href}],
  }
}

/**
 * The part of a form that proposes one of the audit unit's documents. `nameOf` names it in the title.
 * @param documentName its name in the wording editor
 * @param hasDraft for a form that also opens while there is no draft to reword
 */
export const auditProposal = <R extends {id: string}>(
  {routes, href, printed}: ApprovalKind,
  documentName: string,
  nameOf: (record: R, t: Translate) => string,
  hasDraft: (record: R) => boolean = () => true,
) => ({
  ...proposalFor(routes, 'audit.propose', {help: 'audit.propose.noteHelp'}),
  page: (record: R, t: Translate) => ({
    title: t('audit.propose.title', {name: nameOf(record, t)}),
    lead: t('audit.propose.lead'),
    verb: t('audit.propose.submit'),
    callout: hasDraft(record)
      ? draftCallout(
          t,
          documentName,
          record.id,
          printed?.name === documentName ? `${href(record.id)}/print` : undefined,
        )
      : null,
  }),
})
