// Warnings for a checklist that comes from an earlier year or has not been verified against its source. They appear
// wherever the checklist is used for assessment.

import {type Translate, translator} from '#core'
import type {DocumentNote} from '#services/documents'
import {callout} from '#web'
import type {DutyTable} from '../duty.ts'

/**
 * Whether the duty's assessors issue a new checklist each year. The other duties are based on laws that do not change
 * yearly.
 */
export const hasYearlyChecklist = ({kind}: DutyTable): boolean => kind === 'openness' || kind === 'pmqa'

const isOutdated = (duty: DutyTable): boolean => hasYearlyChecklist(duty) && duty.listYear < duty.fiscalYear

export const isChecklistUnconfirmed = (duty: DutyTable): boolean =>
  duty.listCertainty !== 'confirmed' || isOutdated(duty)

/** Builds the warning about an unconfirmed or outdated checklist for the partial `callout`, or returns null. */
export function buildChecklistWarning(duty: DutyTable, t: Translate) {
  if (!isChecklistUnconfirmed(duty)) return null
  const {listCertainty, listSource: source, listYear, fiscalYear, listEditedOn: day} = duty
  const title = [
    listCertainty !== 'confirmed' && t(`duty.listCertainty.${listCertainty}`),
    isOutdated(duty) && t('dutyList.outdated', {listYear, fiscalYear}),
  ]
  const text = [t('duty.listFrom', {source}), day && t('dutyList.edited', {day})]
  return callout('info', title.filter(Boolean).join(' · '), text.filter(Boolean).join(' · '))
}

/** Adds the checklist warning above a form, unless the form is already showing an error. */
export const withChecklistWarning = <Page extends {refused: object | null}>(
  page: Page,
  duty: DutyTable,
  t: Translate,
) => ({
  ...page,
  refused: page.refused ?? buildChecklistWarning(duty, t),
})

/**
 * Returns the checklist warning as a note to print with a document. It disappears once the office confirms the
 * checklist's source.
 */
export function buildChecklistWarningNotes(duty: DutyTable, t: Translate): DocumentNote[] {
  const textIn = (language: Translate) => {
    const doubt = buildChecklistWarning(duty, language)
    return doubt ? `${doubt.title} · ${doubt.text}` : ''
  }
  const text = textIn(t)
  return text ? [{text, href: null, forSigner: textIn(translator('th'))}] : []
}
