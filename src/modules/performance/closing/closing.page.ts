import {type Caller, type Deps, type Translate, translator} from '#core'
import {loadYearlyDocumentPage} from '#services/approvals'
import type {Lang} from '#thai'
import {callout, pageHead} from '#web'
import {agreementsPath} from '../agreement/agreement.ts'
import {yearlyClosing} from './closing.actions.ts'
import {listYearEndScoreWarnings, readAgencyScores} from './closing.text.ts'
import {
  type AgreementClosing,
  closingPath,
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
  const {model, isOpen, isDraft, differences} = await loadYearlyDocumentPage(deps, caller, yearlyClosing, closing, lang)
  const {agencies} = await readAgencyScores(db, closing)
  return {
    ...pageHead(formatAgreementClosingTitle(closing, t), ...buildAgreementClosingCrumbs(closing, t)),
    ...model,
    fromPaper: isOpen ? null : `${closingPath(id)}/from-paper`,
    callouts: [
      ...buildWarningCallout(t('agreementClosing.changed'), differences),
      ...buildWarningCallout(t('agreementClosing.gaps'), isDraft ? await listYearEndScoreWarnings(db, id, t) : []),
    ],
    notices: agencies.map(({agreement, name}) => ({name, href: resultNoticePath(agreement.id)})),
  }
}
