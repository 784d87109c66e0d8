// What the page and the printout of every yearly document show.
import {type Caller, type Deps, type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {notePrintedDraft, readSignatureLines} from '#services/documents'
import {loadTimeline} from '#services/history'
import type {Day, Lang} from '#thai'
import {type Ctx, loadRecordPanels} from '#web'
import {toDocumentView} from './approval-request.ts'
import {decisionStateBadge} from './decision.page.ts'
import {listDecisionSteps} from './decision.store.ts'
import {decisionPath, loadApprovalKind, parseDecisionContent} from './decision.ts'
import {listRequestDifferences} from './differences.ts'
import {findExpectedSigner, type RequestDocument} from './request-document.ts'
import {buildApprovalRequest} from './request-wording.ts'
import type {DecisionTable} from './tables.ts'
import {readYearlyRequests, type YearlyDocument, type YearlyRecord} from './yearly-document.ts'

/**
 * Builds the view model that the pages of yearly documents share. `differences` says how today's records differ from
 * the submitted or approved text.
 */
export async function loadYearlyDocumentPage<Row extends YearlyRecord>(
  deps: Deps,
  caller: Caller,
  document: YearlyDocument<Row>,
  row: Row,
  lang: Lang,
) {
  const {db} = deps
  const {subject} = document
  const t = translator(lang)
  const kind = await loadApprovalKind(deps.modules, document.matterOf(row))
  const {all, open, approved} = await readYearlyRequests(db, document, row)
  const current = open ?? approved[0]
  const body = current
    ? parseDecisionContent(current)
    : orNotFound(await buildApprovalRequest(db, kind, row.id)).document
  const differences = current ? await listRequestDifferences(deps, db, current) : []
  const history = await loadTimeline(deps, caller, subject, row.id, lang)
  const model = {
    status: current ? decisionStateBadge(current.state, t) : {label: t('decision.yearly.draft'), tone: 'neutral'},
    next: open
      ? {label: t('decision.yearly.openRequest'), href: decisionPath(open.id)}
      : {
          label: t(current ? 'decision.yearly.amend' : 'decision.yearly.propose'),
          href: `${kind.href(row.id)}/proposal`,
        },
    requests: all.map(({id, title, state}) => ({title, href: decisionPath(id), badge: decisionStateBadge(state, t)})),
    document: toDocumentView(body),
    panels: await loadRecordPanels(deps, caller, {subject, id: row.id}, lang),
    history: history.events,
    allHistory: history.all,
  }
  return {
    model,
    isOpen: Boolean(open),
    isDraft: !current,
    isApproved: approved.length > 0,
    differences: differences.map(({key, values}) => t(key, values)),
  }
}

/** Reads the signature that approved a request, or returns null if there is none. */
export async function readApprovingSignature(db: Reader, requestId: string) {
  const step = (await listDecisionSteps(db, requestId)).findLast(({outcome}) => outcome === 'approve')
  return step?.signature ? {signature: readSignatureLines(step.signature), signedOn: step.signedOn} : null
}

/**
 * Returns the lines under the signature of a yearly document. They name whoever signed the request, or is expected to
 * sign it.
 */
export async function loadYearlySignature(
  deps: Deps,
  db: Reader,
  document: RequestDocument,
  request?: DecisionTable,
): Promise<{signature: string[]; signedOn: Day | null}> {
  const signed = request && (await readApprovingSignature(db, request.id))
  return signed ?? {signature: (await findExpectedSigner(deps, db, document)).lines, signedOn: null}
}

/** Notes that a draft is printed, so that it keeps its wording. A submitted text is already frozen. */
export async function noteYearlyDraftPrinted<Row extends YearlyRecord>(
  ctx: Ctx,
  deps: Deps,
  document: YearlyDocument<Row>,
  row: Row,
): Promise<void> {
  if ((await readYearlyRequests(deps.db, document, row)).open) return
  const matter = document.matterOf(row)
  const draft = await (await loadApprovalKind(deps.modules, matter)).draw(deps.db, row.id)
  await notePrintedDraft(ctx, deps, {kind: matter, subjectId: row.id}, {wording: draft?.wording})
}
