import {type Caller, type Deps, type Reader, type Translate, translator} from '#core'
import {orNotFound} from '#lib'
import {
  buildApprovalRequest,
  describeDocumentRequests,
  listRequestDifferences,
  requestDocumentName,
  toDocumentView,
} from '#services/approvals'
import {editDocumentWordingPath} from '#services/documents'
import {loadTimeline} from '#services/history'
import type {Lang} from '#thai'
import {callout, loadRecordPanels, pageHead} from '#web'
import {decorationsPath} from '../decoration/decoration.ts'
import {developmentYearCrumbs} from '../requested-year.ts'
import {developmentApprovalKinds} from './document.approval.ts'
import {readSubmittedDevelopmentText} from './document.paper.ts'
import {readDevelopmentApprovals} from './document.store.ts'
import {
  type DevelopmentDocument,
  type DevelopmentDocumentKey,
  developmentDocumentPath,
  developmentDocumentSubject,
  developmentDocumentTitle,
  developmentPlanDocumentType,
} from './document.ts'

export const developmentDocumentCrumbs = ({matter, year}: DevelopmentDocumentKey, t: Translate) =>
  matter === developmentPlanDocumentType
    ? developmentYearCrumbs(year, t)
    : [{label: t('decoration.titleOf', {year}), href: `${decorationsPath}?year=${year}`}]

/** Builds the text that would be submitted for approval now, with the office's custom wording. */
export const buildDevelopmentDraft = async (db: Reader, {id, matter}: DevelopmentDocument) =>
  orNotFound(await buildApprovalRequest(db, developmentApprovalKinds[matter], id))

export async function developmentDocumentPage(deps: Deps, caller: Caller, document: DevelopmentDocument, lang: Lang) {
  const {db} = deps
  const {id, matter} = document
  const t = translator(lang)
  const path = developmentDocumentPath(id)
  const requests = await readDevelopmentApprovals(db, document)
  const {open, approved} = requests
  const current = open ?? approved[0]
  const text = current ? readSubmittedDevelopmentText(current) : await buildDevelopmentDraft(db, document)
  const differences = current && !open ? await listRequestDifferences(deps, db, current) : []
  const items = differences.map(({key, values}) => ({text: t(key, values), href: null}))
  const history = await loadTimeline(deps, caller, developmentDocumentSubject, id, lang)
  const draftLinks = [
    {
      label: t('wording.form.edit.title'),
      href: editDocumentWordingPath(requestDocumentName(matter), id),
      icon: 'pencil',
    },
    {label: t('developmentDocument.form.paper.title'), href: `${path}/from-paper`, icon: 'clipboard'},
  ]
  return {
    ...pageHead(developmentDocumentTitle(document, t), ...developmentDocumentCrumbs(document, t)),
    ...describeDocumentRequests(requests, path, t),
    more: [
      {label: t('developmentDocument.print'), href: `${path}/print`, icon: 'printer'},
      ...(open ? [] : draftLinks),
    ],
    changes: items.length > 0 ? {...callout('attention', null, t('developmentDocument.changed')), items} : null,
    document: toDocumentView(text.document),
    panels: await loadRecordPanels(deps, caller, {subject: developmentDocumentSubject, id}, lang),
    history: history.events,
    allHistory: history.all,
  }
}
