// Warnings for a checklist that comes from an earlier year or has not been verified against its source. They appear
// wherever the checklist is used for assessment.

import {type Translate, translator} from '#core'
import type {Note} from '#services/documents'
import {callout} from '#web'
import type {DutyTable} from '../duty.ts'

/**
 * Whether the duty's assessors issue a new checklist each year. The other duties are based on laws that do not change
 * yearly.
 */
export const isIssuedYearly = ({kind}: DutyTable): boolean => kind === 'openness' || kind === 'pmqa'

const isOutdated = (duty: DutyTable): boolean => isIssuedYearly(duty) && duty.listYear < duty.fiscalYear

export const isDoubted = (duty: DutyTable): boolean => duty.listCertainty !== 'confirmed' || isOutdated(duty)

/** Builds the warning about an unconfirmed or outdated checklist for the partial `callout`, or returns null. */
export function doubtOf(duty: DutyTable, t: Translate) {
  if (!isDoubted(duty)) return null
  const {listCertainty, listSource: source, listYear, fiscalYear, listEditedOn: day} = duty
  const title = [
    listCertainty !== 'confirmed' && t(`duty.listCertainty.${listCertainty}`),
    isOutdated(duty) && t('dutyList.outdated', {listYear, fiscalYear}),
  ]
  const text = [t('duty.listFrom', {source}), day && t('dutyList.edited', {day})]
  return callout('info', title.filter(Boolean).join(' · '), text.filter(Boolean).join(' · '))
}

/** Adds the checklist warning above a form, unless the form is already showing an error. */
export const doubted = <Page extends {refused: object | null}>(page: Page, duty: DutyTable, t: Translate) => ({
  ...page,
  refused: page.refused ?? doubtOf(duty, t),
})

/**
 * Returns the checklist warning as a note to print with a document. It disappears once the office confirms the
 * checklist's source.
 */
export function doubtNotes(duty: DutyTable, t: Translate): Note[] {
  const textIn = (language: Translate) => {
    const doubt = doubtOf(duty, language)
    return doubt ? `${doubt.title} · ${doubt.text}` : ''
  }
  const text = textIn(t)
  return text ? [{text, href: null, forSigner: textIn(translator('th'))}] : []
}
