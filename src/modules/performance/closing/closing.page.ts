import {type Caller, type Deps, type Translate, translator} from '#core'
import {orNotFound} from '#lib'
import {
  buildApprovalRequest,
  describeDocumentRequests,
  listRequestDifferences,
  parseDecisionContent,
  toDocumentView,
} from '#services/approvals'
import {loadTimeline} from '#services/history'
import type {Lang} from '#thai'
import {callout, loadRecordPanels, pageHead} from '#web'
import {agreementsPath} from '../agreement/agreement.ts'
import {agreementClosingApprovalKind} from './closing.paper.ts'
import {listClosingApprovalRequests} from './closing.store.ts'
import {listYearEndScoreWarnings, readAgencyScores} from './closing.text.ts'
import {
  type AgreementClosing,
  closingPath,
  closingSubject,
  formatAgreementClosingTitle,
  resultNoticePath,
  type YearEndClosingKey,
} from './closing.ts'

export const buildAgreementClosingCrumbs = ({fiscalYear}: YearEndClosingKey, t: Translate) => [
  {label: t('agreement.many'), href: `${agreementsPath}?year=${fiscalYear}`},
]

const buildWarningCallout = (title: string, texts: string[]) =>
  texts.length > 0 ? [{...callout('attention', null, title), items: texts.map((text) => ({text, href: null}))}] : []

/** Builds the page of a year-end score sheet, `/agreements/closings/:id`. */
export async function closingPage(deps: Deps, caller: Caller, closing: AgreementClosing, lang: Lang) {
  const {db} = deps
  const {id} = closing
  const t = translator(lang)
  const path = closingPath(id)
  const requests = await listClosingApprovalRequests(db, id)
  const {open, approved} = requests
  const current = open ?? approved[0]
  const document = current
    ? parseDecisionContent(current)
    : orNotFound(await buildApprovalRequest(db, agreementClosingApprovalKind, id)).document
  const differences = current ? await listRequestDifferences(deps, db, current) : []
  const {agencies} = await readAgencyScores(db, closing)
  const history = await loadTimeline(deps, caller, closingSubject, id, lang)
  return {
    ...pageHead(formatAgreementClosingTitle(closing, t), ...buildAgreementClosingCrumbs(closing, t)),
    ...describeDocumentRequests(requests, path, t),
    fromPaper: open ? null : `${path}/from-paper`,
    callouts: [
      ...buildWarningCallout(
        t('agreementClosing.changed'),
        differences.map(({key, values}) => t(key, values)),
      ),
      ...buildWarningCallout(t('agreementClosing.gaps'), current ? [] : await listYearEndScoreWarnings(db, id, t)),
    ],
    document: toDocumentView(document),
    notices: agencies.map(({agreement, name}) => ({name, href: resultNoticePath(agreement.id)})),
    panels: await loadRecordPanels(deps, caller, {subject: closingSubject, id}, lang),
    history: history.events,
    allHistory: history.all,
  }
}
