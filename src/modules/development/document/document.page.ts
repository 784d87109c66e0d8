import {type Caller, type Deps, type Reader, type Translate, translator} from '#core'
import {orNotFound} from '#lib'
import {
  describeDocumentRequests,
  differencesOf,
  drawRequest,
  requestDocumentName,
  shownDocument,
} from '#services/approvals'
import {wordingPath} from '#services/documents'
import {timelineFor} from '#services/history'
import type {Lang} from '#thai'
import {callout, pageHead, panelsOf} from '#web'
import {decorationsPath} from '../decoration/decoration.ts'
import {yearCrumbs} from '../requested-year.ts'
import {documentApprovals} from './document.approval.ts'
import {readFrozenText} from './document.paper.ts'
import {readRequests} from './document.store.ts'
import {
  type DocumentKey,
  documentPath,
  documentSubject,
  documentTitle,
  planMatter,
  type YearDocument,
} from './document.ts'

export const documentCrumbs = ({matter, year}: DocumentKey, t: Translate) =>
  matter === planMatter
    ? yearCrumbs(year, t)
    : [{label: t('decoration.titleOf', {year}), href: `${decorationsPath}?year=${year}`}]

/** Builds the text that would be submitted for approval now, with the office's custom wording. */
export const drawDraft = async (db: Reader, {id, matter}: YearDocument) =>
  orNotFound(await drawRequest(db, documentApprovals[matter], id))

export async function documentPage(deps: Deps, caller: Caller, document: YearDocument, lang: Lang) {
  const {db} = deps
  const {id, matter} = document
  const t = translator(lang)
  const path = documentPath(id)
  const requests = await readRequests(db, document)
  const {open, approved} = requests
  const current = open ?? approved[0]
  const text = current ? readFrozenText(current) : await drawDraft(db, document)
  const differences = current && !open ? await differencesOf(deps, db, current) : []
  const items = differences.map(({key, values}) => ({text: t(key, values), href: null}))
  const history = await timelineFor(deps, caller, documentSubject, id, lang)
  const draftLinks = [
    {label: t('wording.form.edit.title'), href: wordingPath(requestDocumentName(matter), id), icon: 'pencil'},
    {label: t('developmentDocument.form.paper.title'), href: `${path}/from-paper`, icon: 'clipboard'},
  ]
  return {
    ...pageHead(documentTitle(document, t), ...documentCrumbs(document, t)),
    ...describeDocumentRequests(requests, path, t),
    more: [
      {label: t('developmentDocument.print'), href: `${path}/print`, icon: 'printer'},
      ...(open ? [] : draftLinks),
    ],
    changes: items.length > 0 ? {...callout('attention', null, t('developmentDocument.changed')), items} : null,
    document: shownDocument(text.document),
    panels: await panelsOf(deps, caller, {subject: documentSubject, id}, lang),
    history: history.events,
    allHistory: history.all,
  }
}
