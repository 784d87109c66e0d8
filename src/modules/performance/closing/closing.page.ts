import {type Caller, type Deps, type Translate, translator} from '#core'
import {orNotFound} from '#lib'
import {contentOf, describeDocumentRequests, differencesOf, drawRequest, shownDocument} from '#services/approvals'
import {timelineFor} from '#services/history'
import type {Lang} from '#thai'
import {callout, pageHead, panelsOf} from '#web'
import {agreementsPath} from '../agreement/agreement.ts'
import {closingApproval} from './closing.paper.ts'
import {readRequests} from './closing.store.ts'
import {readAgencyScores, readClosingWarnings} from './closing.text.ts'
import {type Closing, type ClosingKey, closingPath, closingSubject, closingTitle, noticePath} from './closing.ts'

export const closingCrumbs = ({fiscalYear}: ClosingKey, t: Translate) => [
  {label: t('agreement.many'), href: `${agreementsPath}?year=${fiscalYear}`},
]

const attention = (title: string, texts: string[]) =>
  texts.length > 0 ? [{...callout('attention', null, title), items: texts.map((text) => ({text, href: null}))}] : []

/** Builds the page of a year-end score sheet, `/agreements/closings/:id`. */
export async function closingPage(deps: Deps, caller: Caller, closing: Closing, lang: Lang) {
  const {db} = deps
  const {id} = closing
  const t = translator(lang)
  const path = closingPath(id)
  const requests = await readRequests(db, id)
  const {open, approved} = requests
  const current = open ?? approved[0]
  const document = current ? contentOf(current) : orNotFound(await drawRequest(db, closingApproval, id)).document
  const differences = current ? await differencesOf(deps, db, current) : []
  const {agencies} = await readAgencyScores(db, closing)
  const history = await timelineFor(deps, caller, closingSubject, id, lang)
  return {
    ...pageHead(closingTitle(closing, t), ...closingCrumbs(closing, t)),
    ...describeDocumentRequests(requests, path, t),
    fromPaper: open ? null : `${path}/from-paper`,
    callouts: [
      ...attention(
        t('agreementClosing.changed'),
        differences.map(({key, values}) => t(key, values)),
      ),
      ...attention(t('agreementClosing.gaps'), current ? [] : await readClosingWarnings(db, id, t)),
    ],
    document: shownDocument(document),
    notices: agencies.map(({agreement, name}) => ({name, href: noticePath(agreement.id)})),
    panels: await panelsOf(deps, caller, {subject: closingSubject, id}, lang),
    history: history.events,
    allHistory: history.all,
  }
}
