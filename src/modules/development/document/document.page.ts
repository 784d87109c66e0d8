import {type Caller, type Deps, type Translate, translator} from '#core'
import {loadYearlyDocumentPage, requestDocumentName} from '#services/approvals'
import {approvedEditionPath, editDocumentWordingPath} from '#services/documents'
import type {Lang} from '#thai'
import {callout, pageHead} from '#web'
import {decorationsPath} from '../decoration/decoration.ts'
import {developmentYearCrumbs} from '../requested-year.ts'
import {yearlyDevelopmentDocument} from './document.actions.ts'
import {
  type DevelopmentDocument,
  type DevelopmentDocumentKey,
  developmentDocumentPath,
  developmentDocumentTitle,
  developmentPlanDocumentType,
} from './document.ts'

export const developmentDocumentCrumbs = ({matter, year}: DevelopmentDocumentKey, t: Translate) =>
  matter === developmentPlanDocumentType
    ? developmentYearCrumbs(year, t)
    : [{label: t('decoration.titleOf', {year}), href: `${decorationsPath}?year=${year}`}]

export async function developmentDocumentPage(deps: Deps, caller: Caller, document: DevelopmentDocument, lang: Lang) {
  const {id, matter} = document
  const t = translator(lang)
  const path = developmentDocumentPath(id)
  const {model, isOpen, isApproved, differences} = await loadYearlyDocumentPage(
    deps,
    caller,
    yearlyDevelopmentDocument,
    document,
    lang,
  )
  const items = isOpen ? [] : differences.map((text) => ({text, href: null}))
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
    ...model,
    approvedPrint: isApproved ? approvedEditionPath(`${path}/print`) : null,
    more: [
      {label: t('developmentDocument.print'), href: `${path}/print`, icon: 'printer'},
      ...(isOpen ? [] : draftLinks),
    ],
    changes: items.length > 0 ? {...callout('attention', null, t('developmentDocument.changed')), items} : null,
  }
}
