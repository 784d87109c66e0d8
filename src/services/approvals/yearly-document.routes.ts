import type {Deps, Translate, Tx} from '#core'
import type {buildDraftLinksNotice} from '#services/documents'
import {createSignerSuggestions} from '#services/from-paper'
import {type Crumb, type Ctx, field, formGroup, type Routes} from '#web'
import {paperApprovalFields} from './approved-earlier.ts'
import {buildSubmitForApprovalForm} from './proposal-form.ts'
import {
  readDocumentApprovalRequests,
  type YearlyDocumentSubmission,
  yearlyDocumentApprovalRoutes,
} from './yearly-document.ts'

type ProposalForms<Row> = {
  /** The route pattern of the document's page. */
  path: string
  /** The prefix of the translation keys for the two forms: `<messages>.form.proposal` and `<messages>.form.paper`. */
  messages: string
  subject: string
  /** The key of the handler that records this document as already signed on paper. */
  signedAct: string
  load(ctx: Ctx): Promise<Row>
  above(row: Row, t: Translate): Crumb[]
  /** The links that edit and print the draft. */
  draftLinks(row: Row, t: Translate): ReturnType<typeof buildDraftLinksNotice>
  /** Returns the warnings to show before the user submits the document for approval. */
  warnings(row: Row, t: Translate): Promise<string[]>
  /** Returns the id of the approval request. */
  propose(tx: Tx, deps: Deps, id: string, input: YearlyDocumentSubmission): Promise<string>
}

/** Adds the two forms that send a yearly document for approval: as a proposal, and as a paper that is already signed. */
export function addYearlyDocumentApprovalForms<Row extends {id: string; unitId: string}>(
  router: Routes,
  deps: Deps,
  {path, messages, subject, signedAct, load, above, draftLinks, warnings, propose}: ProposalForms<Row>,
): void {
  const form = formGroup<Row>(router, deps, {messages, load, above})
  const proposal = buildSubmitForApprovalForm(yearlyDocumentApprovalRoutes, 'decision.yearly.field')
  const reason = field.textarea(2000, {label: 'decision.yearly.field.reason'})
  const shared = {
    adapt: async ({id}: Row) =>
      (await readDocumentApprovalRequests(deps.db, subject, id)).approved.length > 0 ? {note: reason} : {},
    async page(row: Row, t: Translate) {
      const links = draftLinks(row, t)
      const items = (await warnings(row, t)).map((text) => ({text, href: null}))
      return {callout: items.length > 0 ? {...links, tone: 'attention', items: [...items, ...links.items]} : links}
    },
  }
  form('proposal', {
    path: `${path}/proposal`,
    ...proposal,
    ...shared,
    run: (tx, {id}, input) => propose(tx, deps, id, input),
  })
  form('paper', {
    path: `${path}/from-paper`,
    fields: {...paperApprovalFields, note: proposal.fields.note},
    ...shared,
    widgets: createSignerSuggestions(deps, signedAct),
    run: (tx, {id}, {note, ...earlier}) => propose(tx, deps, id, {route: null, note, earlier}),
  })
}
